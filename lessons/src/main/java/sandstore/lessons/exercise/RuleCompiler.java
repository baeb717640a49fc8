// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.exercise;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.program.LaunchedProgram;
import sandstore.wire.program.ProgramLauncher;

/** Compiles a learner's rule with the {@code javac} beside the Java of the nodes. */
record RuleCompiler(Path javac) {
  private static final int MAX_LINES_SHOWN = 18;
  private static final int ERROR_IN_SOURCE = 1;

  /**
   * Finds the compiler.
   *
   * @throws UsageException if this Java has none
   */
  static RuleCompiler beside(Path java) {
    Path javac = java.resolveSibling("javac");
    if (!Files.isExecutable(javac)) {
      throw new UsageException(
          "an exercise needs a JDK, and this Java has no javac; nothing was run",
          "install a JDK 25 or later, and set JAVA_HOME to it");
    }
    return new RuleCompiler(javac);
  }

  /**
   * Writes the classes into an empty folder. Returns the errors; none if the nodes can load the
   * rule.
   */
  List<String> compile(ProgramLauncher launcher, Exercise exercise, String source, Path folder)
      throws IOException, InterruptedException {
    Files.writeString(folder.resolve(exercise.fileName()), source);
    Path log = folder.resolve("javac.log");
    ProcessBuilder builder =
        new ProcessBuilder(
                javac.toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-proc:none",
                "-encoding",
                "UTF-8",
                "-cp",
                ".",
                "-d",
                ".",
                exercise.fileName())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    try (LaunchedProgram compiler = launcher.start(builder)) {
      int status = compiler.process().waitFor();
      if (status != 0) {
        if (status != ERROR_IN_SOURCE) {
          launcher.reportObstacle("javac ended with exit status " + status);
        }
        Stream<String> errors =
            new String(Files.readAllBytes(log), UTF_8)
                .lines()
                .limit(MAX_LINES_SHOWN)
                .map(Style::sanitize);
        return Stream.concat(Stream.of("javac reports:"), errors).toList();
      }
    }
    // Without this class, the nodes would run the product's rule, and pass.
    return Files.exists(folder.resolve(exercise.className().replace('.', '/') + ".class"))
        ? List.of()
        : List.of("the file must declare the class " + exercise.className());
  }
}
