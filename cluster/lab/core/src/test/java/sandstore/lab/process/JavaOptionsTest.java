// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JavaOptionsTest {
  @Test
  void nodesGetAllOptionsButThoseForMemory() {
    Map<String, String> environment =
        new HashMap<>(
            Map.of(
                "_JAVA_OPTIONS", "-Xms1g -XX:MaxHeapSize=2G",
                "JAVA_TOOL_OPTIONS", "-XX:+UseG1GC -Dnote=-Xmx1g -XX:+UseContainerSupport",
                "MAVEN_OPTS", "-Xmx1g"));

    assertThat(JavaOptions.ignored(environment))
        .containsExactly("-XX:+UseG1GC", "-Xms1g", "-XX:MaxHeapSize=2G");
    JavaOptions.removeIgnored(environment);
    assertThat(environment)
        .isEqualTo(
            Map.of(
                "JAVA_TOOL_OPTIONS", "-Dnote=-Xmx1g -XX:+UseContainerSupport",
                "MAVEN_OPTS", "-Xmx1g"));
  }
}
