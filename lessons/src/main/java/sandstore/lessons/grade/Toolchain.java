// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.wire.part.Interpreter;
import sandstore.wire.program.LaunchedProgram;
import sandstore.wire.program.ProgramLauncher;

/**
 * Where one language is installed. The command on the grader's {@code PATH} can be a link, or the
 * script of a version manager that needs the grader's home. So the lab asks the language itself.
 *
 * @param commands the real programs, by the names that a student types
 * @param files what they read
 * @param variables what they need in the environment
 */
record Toolchain(Map<String, Path> commands, List<Path> files, Map<String, String> variables) {
  /** Begins each line of an answer, because a toolchain can print notices too. */
  private static final String ANSWER = "sandstore=";

  private static final String JAVA_HOME = "java.home = ";

  /** A program cannot run on this machine, which is not the fault of its author. */
  static final class UnusableException extends Exception {
    UnusableException(String message) {
      super(message);
    }
  }

  /**
   * How a short command has ended.
   *
   * @param lines its standard output and standard error
   */
  record Output(int status, List<String> lines) {
    /** Runs the command in a folder that has no file of a student. */
    static Output of(ProgramLauncher launcher, Path folder, ProcessBuilder command)
        throws IOException, InterruptedException {
      Path log = Files.createTempFile(folder, "output", ".txt");
      command.directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
      try (LaunchedProgram program = launcher.start(command)) {
        program.process().getOutputStream().close();
        int status = program.process().waitFor();
        return new Output(status, new String(Files.readAllBytes(log), UTF_8).lines().toList());
      } finally {
        Files.delete(log);
      }
    }

    private List<Path> pathsAfter(String prefix) {
      return lines.stream()
          .map(String::strip)
          .filter(line -> status == 0 && line.startsWith(prefix))
          .map(line -> Path.of(line.substring(prefix.length())))
          .toList();
    }
  }

  /** The command with which a language prints its folders. */
  static ProcessBuilder question(Interpreter language) {
    return new ProcessBuilder(
        switch (language) {
          case PYTHON ->
              List.of(
                  "python3",
                  "-c",
                  "import site, sys\n"
                      + "for path in sys.executable, site.getuserbase(), sys.prefix, sys.base_prefix:"
                      + " print('"
                      + ANSWER
                      + "' + path)");
          case JAVA -> List.of("java", "-XshowSettings:properties", "-version");
          case JAVASCRIPT -> List.of("node", "-p", "'" + ANSWER + "' + process.execPath");
          case GO -> List.of("go", "list", "-f", ANSWER + "{{context.GOROOT}}", "errors");
        });
  }

  /** Empty if this machine lacks the language. */
  static Optional<Toolchain> find(Interpreter language, Path folder)
      throws IOException, InterruptedException {
    ProcessBuilder question = question(language);
    // Go refuses to work without a cache, and a service may set no home.
    question.environment().put("GOCACHE", folder.toAbsolutePath().resolve("go-list").toString());
    List<Path> paths =
        Output.of(ProgramLauncher.UNCONFINED, folder, question)
            .pathsAfter(language == Interpreter.JAVA ? JAVA_HOME : ANSWER);
    if (paths.isEmpty()) {
      return Optional.empty();
    }
    Path first = paths.getFirst();
    return Optional.of(
        switch (language) {
          case PYTHON ->
              new Toolchain(
                  Map.of("python3", first, "python", first),
                  withLibraries(first, paths.subList(1, paths.size())),
                  Map.of("PYTHONUSERBASE", paths.get(1).toString()));
          case JAVA ->
              new Toolchain(
                  Map.of("java", first.resolve("bin/java"), "javac", first.resolve("bin/javac")),
                  paths,
                  Map.of("JAVA_HOME", first.toString()));
          case JAVASCRIPT ->
              new Toolchain(
                  Map.of("node", first),
                  withLibraries(first, List.of(first.resolveSibling(".."))),
                  Map.of());
          case GO ->
              new Toolchain(
                  Map.of("go", first.resolve("bin/go")), paths, Map.of("GOTOOLCHAIN", "local"));
        });
  }

  /** A prefix such as {@code ~/.local} also has private files, so only its libraries count. */
  private static List<Path> withLibraries(Path program, List<Path> prefixes) {
    List<Path> files = new ArrayList<>(List.of(program));
    for (Path prefix : prefixes) {
      Stream.of("lib", "lib64", "pyvenv.cfg").map(prefix::resolve).forEach(files::add);
    }
    return files;
  }
}
