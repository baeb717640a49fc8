// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import com.google.common.collect.ImmutableSortedMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.TrialFolder;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.Style;
import sandstore.lab.text.ResourceText;
import sandstore.lessons.grade.Toolchain.Output;
import sandstore.ownraft.contract.ProgramLanguage;
import sandstore.wire.part.Interpreter;
import sandstore.wire.part.LineProgram;
import sandstore.wire.part.ProgramException;
import sandstore.wire.program.ProgramLauncher;

/**
 * What one grading learns about this machine's languages, once for all programs. Each method runs
 * its commands in a folder that has no file of a student. Thread-safe.
 */
final class InstalledLanguages {
  /** With their dependencies, these are the packages that a Raft or a part usually imports. */
  private static final List<String> BUILD_GO_LIBRARY =
      List.of(
          "go",
          "build",
          "bufio",
          "crypto/md5",
          "crypto/sha256",
          "encoding/json",
          "hash/fnv",
          "log",
          "math/rand",
          "sort");

  /** The first example of the contract. */
  private static final String FIRST_STEP =
      """
      {"node":"node1","nodes":["node1","node2","node3"],"saved":{"term":0,"votedFor":null,"log":[]},\
      "memory":{"role":"follower","commitIndex":0},"input":{"type":"timeout"}}\
      """;

  private static final Duration SKELETON_TIMEOUT = Duration.ofMinutes(3);

  private final Set<ProgramLanguage> runSkeleton = ConcurrentHashMap.newKeySet();
  private final Map<Interpreter, Optional<Toolchain>> toolchains = new EnumMap<>(Interpreter.class);
  private final Set<List<String>> tested = new HashSet<>();
  private final Path goCache;
  private boolean goCacheIsFilled;

  InstalledLanguages(Path home) {
    goCache = LabHome.privateFile(home, "go-cache").toAbsolutePath();
  }

  /** Empty if this machine lacks the language. */
  synchronized Optional<Toolchain> find(Interpreter language, Path folder)
      throws IOException, InterruptedException {
    Optional<Toolchain> known = toolchains.get(language);
    if (known == null) {
      known = Toolchain.find(language, folder);
      toolchains.put(language, known);
    }
    return known;
  }

  /** Tests that a command works within the limits. Otherwise a whole class would get 0. */
  synchronized void requireWorking(ProcessBuilder test, ProgramLauncher launcher, Path folder)
      throws IOException, InterruptedException, Toolchain.UnusableException {
    List<String> command = List.copyOf(test.command());
    if (tested.contains(command)) {
      return;
    }
    Output output = Output.of(launcher, folder, test);
    if (output.status() != 0) {
      throw new Toolchain.UnusableException(
          "%s does not run within the limits of grading (%s); --allow FOLDER permits its files"
              .formatted(
                  command.getFirst(),
                  Style.sanitize(
                      output.lines().stream().findFirst().orElse("status " + output.status()))));
    }
    tested.add(command);
  }

  /**
   * A control run, after a program has failed: the lab's own skeleton must work in its language.
   *
   * @return why it does not; empty if it does
   */
  Optional<String> skeletonProblem(
      ProgramLanguage language, CommandContext context, GradingLimits limits)
      throws IOException, InterruptedException {
    if (runSkeleton.contains(language)) {
      return Optional.empty();
    }
    String text = ResourceText.of(ProgramLanguage.class, language.resource());
    var skeleton = new ProgramFiles(ImmutableSortedMap.of(language.fileName(), text));
    try (TrialFolder trial = TrialFolder.create(context.lab().settings(), "grade")) {
      GradingFolder folder = GradingFolder.prepare(trial, limits, skeleton, language.fileName());
      List<String> command = List.of("sh", "-c", language.command());
      try (LineProgram program =
          new LineProgram(
              folder.launcher(), command, folder.work(), SKELETON_TIMEOUT, SKELETON_TIMEOUT)) {
        var _ = program.exchange(FIRST_STEP, answer -> answer);
      }
      runSkeleton.add(language);
      return Optional.empty();
    } catch (ProgramException _) {
      return Optional.of(
          "the lab's own %s fails here too; install a newer %s"
              .formatted(language.fileName(), language));
    } catch (Toolchain.UnusableException e) {
      return Optional.ofNullable(e.getMessage());
    }
  }

  /**
   * Go compiles its standard library into a cache, which takes many seconds. Programs must share no
   * folder, so the lab does that once, and gives each program a copy.
   */
  void copyGoCache(Path copy, Path folder) throws IOException, InterruptedException {
    fillGoCache(folder);
    try (Stream<Path> files = Files.walk(goCache)) {
      for (Path file : (Iterable<Path>) files::iterator) {
        Files.copy(file, copy.resolve(goCache.relativize(file)));
      }
    }
  }

  private synchronized void fillGoCache(Path folder) throws IOException, InterruptedException {
    if (!goCacheIsFilled) {
      ProcessBuilder build = new ProcessBuilder(BUILD_GO_LIBRARY);
      build.environment().put("GOCACHE", Files.createDirectories(goCache).toString());
      // The programs lack the grader's settings, which would give other entries.
      build.environment().put("GOENV", "off");
      build.environment().remove("GOFLAGS");
      // After a failure, each program compiles what it needs.
      var _ = Output.of(ProgramLauncher.UNCONFINED, folder, build);
      goCacheIsFilled = true;
    }
  }
}
