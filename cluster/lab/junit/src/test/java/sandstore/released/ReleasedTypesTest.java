// SPDX-License-Identifier: Apache-2.0
package sandstore.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.ClassPath;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.GeneratedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sandstore.client.Progress;
import sandstore.junit.SandstoreLab;

/**
 * Compares the promised types with those of each release. This module has the class path of a user,
 * with all published artifacts. Each file in {@code released-types} lists what one release added.
 * For a new release, copy {@code target/unreleased-types.txt} there.
 */
final class ReleasedTypesTest {
  /** The other public classes of the published artifacts are for the lab and its nodes. */
  static final Pattern PROMISED =
      Pattern.compile(
          "sandstore\\.((client|junit)\\.\\w+|lab\\.serve\\.S3Endpoint"
              + "|wire\\.(AddressBook|Channels|DefiniteFailure|LinkGate|NodeId|RpcTap"
              + "|StoreException|Token|UnknownOutcome))");

  private static final PublicTypes CURRENT = new PublicTypes();

  @BeforeAll
  static void describeThisBuild() throws IOException, ReflectiveOperationException {
    ClassPath classes = ClassPath.from(ReleasedTypesTest.class.getClassLoader());
    for (ClassPath.ClassInfo type : classes.getTopLevelClassesRecursive("sandstore")) {
      if (PROMISED.matcher(type.getName()).matches()) {
        CURRENT.addClass(type.load());
      } else if (type.getPackageName().equals("sandstore.proto")
          && GeneratedFile.class.isAssignableFrom(type.load())) {
        CURRENT.addProto((FileDescriptor) type.load().getMethod("getDescriptor").invoke(null));
      }
    }
    Set<String> unreleased = new TreeSet<>(CURRENT.lines);
    for (Path release : releases()) {
      read(release).forEach(unreleased::remove);
    }
    Files.write(Path.of("target/unreleased-types.txt"), unreleased);
  }

  static List<Path> releases() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/released-types"))) {
      return files.sorted().toList();
    }
  }

  private static List<String> read(Path release) throws IOException {
    return Files.readAllLines(release).stream().filter(line -> !line.startsWith("#")).toList();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theTypesOfAReleaseAreStillCompatible(Path release) throws IOException {
    assertThat(CURRENT.incompatibleWith(read(release))).as("breaks %s", release).isEmpty();
  }

  @Test
  void aRemovedMethodIsFound() {
    PublicTypes types = new PublicTypes();
    types.addClass(SandstoreLab.class);
    List<String> released = new ArrayList<>(types.lines);
    types.lines.removeIf(line -> line.contains(" s3()"));
    assertThat(types.incompatibleWith(released))
        .containsExactly("sandstore.junit.SandstoreLab s3(): sandstore.lab.serve.S3Endpoint");
  }

  @Test
  void aNewAbstractMethodIsFound() {
    PublicTypes types = new PublicTypes();
    types.addClass(Progress.class);
    List<String> released = new ArrayList<>(types.lines);
    types.lines.add("sandstore.client.Progress requires more()");
    assertThat(types.incompatibleWith(released)).hasSize(1);
  }
}
