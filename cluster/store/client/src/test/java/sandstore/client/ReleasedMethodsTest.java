// SPDX-License-Identifier: Apache-2.0
package sandstore.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A program that was compiled against a release still finds each method that it could call. */
final class ReleasedMethodsTest {
  @Test
  void thePromisedTypesKeepTheirPublicMethods() throws IOException, ClassNotFoundException {
    List<String> released =
        Resources.readLines(Resources.getResource("released-methods-393613fe.txt"), UTF_8);
    Set<String> present = new TreeSet<>();
    for (String type :
        released.stream().map(line -> line.substring(0, line.indexOf(' '))).distinct().toList()) {
      present.addAll(signatures(Class.forName(type)));
    }
    assertThat(released).isNotEmpty().filteredOn(line -> !present.contains(line)).isEmpty();
  }

  /**
   * One line for each public method and constructor: the type, the name, and the JVM's descriptor.
   */
  private static List<String> signatures(Class<?> type) {
    return Stream.concat(
            Stream.of(type.getMethods())
                .map(
                    method ->
                        method.getName()
                            + MethodType.methodType(
                                    method.getReturnType(), method.getParameterTypes())
                                .descriptorString()),
            Stream.of(type.getConstructors())
                .map(
                    constructor ->
                        "new"
                            + MethodType.methodType(void.class, constructor.getParameterTypes())
                                .descriptorString()))
        .map(member -> type.getName() + " " + member)
        .toList();
  }
}
