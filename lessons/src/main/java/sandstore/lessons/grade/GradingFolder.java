// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import com.google.common.io.MoreFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.Lab;
import sandstore.lab.TrialFolder;
import sandstore.wire.part.Interpreter;
import sandstore.wire.program.Confinement;
import sandstore.wire.program.ProgramLauncher;

/**
 * The place in which one program is graded.
 *
 * <pre>
 * work/   the program's files, and its working folder
 * home/   its HOME
 * tmp/    its TMPDIR
 * bin/    a script for each command of its language; the program may not change these
 * </pre>
 *
 * <p>The homes of its clusters are beside these, out of its reach.
 *
 * @param launcher confines the program to this place
 */
public record GradingFolder(TrialFolder trial, ProgramLauncher launcher) {
  private static final String WORK = "work";

  /** Puts a program into an empty folder. */
  static GradingFolder prepare(
      TrialFolder trial, GradingLimits limits, ProgramFiles program, String main)
      throws IOException, InterruptedException, Toolchain.UnusableException {
    Path work = Files.createDirectory(trial.path().resolve(WORK));
    Path bin = Files.createDirectory(trial.path().resolve("bin"));
    Optional<Interpreter> language = Interpreter.ofFile(main);
    List<Toolchain> toolchains = toolchains(limits.languages(), language, work);
    Confinement confinement = confinement(limits, toolchains, work, bin);
    for (Toolchain toolchain : toolchains) {
      writeCommands(toolchain, confinement, bin);
    }
    linkIntoHome(limits.allowed(), confinement.home());
    if (program.hasGo()) {
      limits.languages().copyGoCache(goCache(confinement.temporary()), work);
    }
    limits
        .languages()
        .requireWorking(
            language.map(Toolchain::question).orElse(new ProcessBuilder("sh", "-c", ":")),
            ProgramLauncher.within(confinement),
            work);
    program.writeTo(work);
    return new GradingFolder(trial, ProgramLauncher.within(confinement));
  }

  /** A script can start any language. */
  private static List<Toolchain> toolchains(
      InstalledLanguages installed, Optional<Interpreter> language, Path folder)
      throws IOException, InterruptedException, Toolchain.UnusableException {
    List<Toolchain> found = new ArrayList<>();
    for (Interpreter wanted : language.map(List::of).orElse(List.of(Interpreter.values()))) {
      installed.find(wanted, folder).ifPresent(found::add);
    }
    if (language.isPresent() && found.isEmpty()) {
      throw new Toolchain.UnusableException(
          "this machine has no " + Toolchain.question(language.get()).command().getFirst());
    }
    return found;
  }

  private static Confinement confinement(
      GradingLimits limits, List<Toolchain> toolchains, Path work, Path bin) throws IOException {
    Path home = Files.createDirectory(work.resolveSibling("home"));
    Path temporary = Files.createDirectory(work.resolveSibling("tmp"));
    Map<String, String> variables = new HashMap<>();
    variables.put("PATH", bin + File.pathSeparator + System.getenv().getOrDefault("PATH", ""));
    variables.put("GOCACHE", goCache(temporary).toString());
    toolchains.forEach(toolchain -> variables.putAll(toolchain.variables()));
    variables.putAll(limits.variables());
    List<Path> readable = new ArrayList<>(limits.readable(toolchains));
    readable.add(bin);
    return new Confinement(
        home, temporary, variables, readable, List.of(work), List.of(), limits.allowsNetwork());
  }

  private static Path goCache(Path temporary) {
    return temporary.resolve("go-build");
  }

  private static void writeCommands(Toolchain toolchain, Confinement confinement, Path bin)
      throws IOException {
    for (Map.Entry<String, Path> command : toolchain.commands().entrySet()) {
      Stream<String> flags =
          switch (command.getKey()) {
            case "java" -> confinement.javaFlags().stream();
            case "javac" -> confinement.javaFlags().stream().map("-J"::concat);
            default -> Stream.empty();
          };
      String words =
          Stream.concat(Stream.of(command.getValue().toString()), flags)
              .map(word -> "'" + word.replace("'", "'\\''") + "'")
              .collect(Collectors.joining(" "));
      Path script = bin.resolve(command.getKey());
      Files.writeString(script, "#!/bin/sh\nexec " + words + " \"$@\"\n");
      var _ = script.toFile().setExecutable(true);
    }
  }

  /** A toolchain in the grader's home, such as {@code ~/.rustup}, looks for itself in HOME. */
  private static void linkIntoHome(List<Path> allowed, Path home) throws IOException {
    Path graders = Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")));
    for (Path folder : allowed.stream().sorted().toList()) {
      if (folder.startsWith(graders)) {
        Path link = home.resolve(graders.relativize(folder));
        if (!Files.exists(link, LinkOption.NOFOLLOW_LINKS)) { // else its parent is allowed too
          MoreFiles.createParentDirectories(link);
          Files.createSymbolicLink(link, folder);
        }
      }
    }
  }

  /** The working folder of the program. */
  public Path work() {
    return trial.path().resolve(WORK);
  }

  /** Starts a lab that works in {@link #work}, and confines its parts. */
  public Lab startLab() throws IOException {
    return trial.startLab(
        trial.like().withFolders(trial.like().home(), work()).withPrograms(launcher));
  }
}
