// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.spi.ToolProvider;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An edit is compiled alone only if that gives the same program as a whole build. */
final class IncrementalBuildTest {
  private static final String RULE =
      """
      package p;
      class Rule {
        static final int COPIES = 3;
        static int needed(int nodes) { Object unused = new Object() {}; return 1; }
        record Choice(int node) {}
        private static final int OWN = 5;
      }
      """;
  private static final String USER =
      """
      package p;
      public class User implements java.util.function.IntSupplier {
        public int getAsInt() { return Rule.needed(Rule.COPIES); }
      }
      """;

  @TempDir private Path folder;

  @BeforeEach
  void buildAll() throws IOException {
    Files.createDirectories(source("Rule").getParent());
    Files.writeString(source("Rule"), RULE);
    Files.writeString(source("User"), USER);
    String classes = folder.resolve("whole").toString();
    run("javac", "-g", "-parameters", "-d", classes, "" + source("Rule"), "" + source("User"));
    run("jar", "cf", last().toString(), "-C", classes, ".");
  }

  @Test
  void newCodeRunsWithTheOldClasses() throws Exception {
    Optional<String> declined =
        edit(
            "{ Object unused = new Object() {}; return 1; }",
            """
            { return java.util.stream.Stream.of(new Half(nodes)).mapToInt(h -> h.n / 2).sum() + ONE; }
            private record Half(int n) {}
            private static final Integer ONE = Integer.valueOf("1");
            """);

    assertThat(declined).isEmpty();
    assertThat(resultOf(next())).isEqualTo(2);
    assertThat(resultOf(last())).isEqualTo(1);
    try (ZipFile jar = new ZipFile(next().toFile())) {
      assertThat(jar.stream().map(ZipEntry::getName))
          .contains("p/Rule$Half.class")
          .doesNotContain("p/Rule$1.class");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          COPIES = 3                 | COPIES = 4
          needed(int nodes)          | needed(long nodes)
          needed(int nodes)          | needed(int nodes) throws Exception
          static int needed          | private static int needed
          record Choice(int node) {} | ''
          record Choice              | private record Choice
          Choice(int node)           | Choice(int node, int zone)
          class Rule                 | @Deprecated class Rule
          class Rule                 | class Rule implements Cloneable
          private static final int   | static final int
          """)
  void aChangedInterfaceIsLeftToMaven(String old, String edited) throws IOException {
    assertThat(edit(old, edited)).contains("other files can depend on the edit");
    assertThat(next()).doesNotExist();
  }

  @Test
  void aSourceThatTheJarHasAsTextIsLeftToMaven() throws IOException {
    run("jar", "uf", last().toString(), "-C", folder.toString(), "src/main/java/p/Rule.java");

    assertThat(edit("return 1", "return 2").orElseThrow()).endsWith("to learners as text");
  }

  private Optional<String> edit(String old, String edited) throws IOException {
    assertThat(RULE).contains(old);
    Files.writeString(source("Rule"), RULE.replace(old, edited));
    return IncrementalBuild.build(last(), next(), List.of(source("Rule")));
  }

  private static int resultOf(Path jar) throws Exception {
    try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
      return ((IntSupplier) loader.loadClass("p.User").getConstructor().newInstance()).getAsInt();
    }
  }

  private static void run(String tool, String... arguments) {
    assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.out, arguments))
        .isZero();
  }

  private Path source(String name) {
    return folder.resolve("src/main/java/p/" + name + ".java");
  }

  private Path last() {
    return folder.resolve("last.jar");
  }

  private Path next() {
    return folder.resolve("next/lab.jar");
  }
}
