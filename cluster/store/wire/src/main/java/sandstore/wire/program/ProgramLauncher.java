// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import sandstore.wire.ProcFiles;

/** Starts the programs of one learner. Thread-safe. */
public final class ProgramLauncher {
  /** For the user's own programs, which have her folders and her permissions. */
  public static final ProgramLauncher UNCONFINED =
      new ProgramLauncher(Optional.empty(), new AtomicReference<>());

  /**
   * Marks a process and all its descendants. A daemon can leave its group and replace its
   * environment, but it keeps its limit on file locks, which Linux shows and does not enforce. Bash
   * and dash have different letters for that limit.
   */
  private static final String MARK_AND_RUN =
      "{ ulimit -S -x \"$1\" || ulimit -S -w \"$1\"; } 2>/dev/null; shift; exec \"$@\"";

  private static final long LEAST_MARK = 1L << 60;

  private final Optional<Confinement> confinement;
  private final AtomicReference<@Nullable String> obstacle;

  private ProgramLauncher(
      Optional<Confinement> confinement, AtomicReference<@Nullable String> obstacle) {
    this.confinement = confinement;
    this.obstacle = obstacle;
  }

  /** For one graded program. */
  public static ProgramLauncher within(Confinement confinement) {
    return new ProgramLauncher(Optional.of(confinement), new AtomicReference<>());
  }

  /** The same, and its programs may also read and run these files. */
  public ProgramLauncher withReadable(List<Path> files) {
    return new ProgramLauncher(
        confinement.map(own -> own.with(files, List.of(), List.of())), obstacle);
  }

  /** The same, and its programs may also write in this folder. */
  public ProgramLauncher withFolder(Path folder) {
    return new ProgramLauncher(
        confinement.map(own -> own.with(List.of(), List.of(folder), List.of())), obstacle);
  }

  /** The same, and its programs may also use these TCP ports. */
  public ProgramLauncher withPorts(Collection<Integer> ports) {
    return new ProgramLauncher(
        confinement.map(own -> own.with(List.of(), List.of(), ports)), obstacle);
  }

  /** Whether its programs belong to another person, and run in a temporary copy. */
  public boolean isConfined() {
    return confinement.isPresent();
  }

  /** The flags that give a JVM the program's own folders. */
  public List<String> javaFlags() {
    return confinement.map(Confinement::javaFlags).orElse(List.of());
  }

  /**
   * How the limits or the machine have hindered a confined program, which may explain its failure.
   */
  public Optional<String> obstacle() {
    return Optional.ofNullable(obstacle.get());
  }

  /** Records an {@link #obstacle}. Without limits, it does nothing. */
  public void reportObstacle(String sentence) {
    confinement.ifPresent(_ -> obstacle.compareAndSet(null, sentence));
  }

  /** Reports a failure by a time limit. On an overloaded machine, that is an {@link #obstacle}. */
  public void reportSlowness() {
    if (isConfined() && obstacle().isEmpty() && MachineFaults.isOverloaded()) {
      reportObstacle("the machine was overloaded");
    }
  }

  /** Starts the builder's command. This changes the builder. */
  public LaunchedProgram start(ProcessBuilder builder) throws IOException {
    long mark = ThreadLocalRandom.current().nextLong(LEAST_MARK, 2 * LEAST_MARK);
    List<String> marked =
        new ArrayList<>(List.of("sh", "-c", MARK_AND_RUN, "sh", Long.toString(mark)));
    marked.addAll(builder.command());
    builder.command(marked);
    confinement.ifPresent(limits -> limits.applyTo(builder));
    // The order of a set is then equal in all processes.
    builder.environment().put("PYTHONHASHSEED", "0");
    builder.command(DetachedCommand.of(builder.command()));
    Watchdog watchdog = Watchdog.start();
    try {
      watchdog.addMarked(mark);
      Process process = builder.start();
      watchdog.addGroup(process.pid());
      if (confinement.isPresent()) {
        endFirstWithoutMemory(process);
      }
      return new LaunchedProgram(process, watchdog, this::ended);
    } catch (IOException | RuntimeException e) {
      watchdog.close();
      throw e;
    }
  }

  private void ended(int status) {
    if (status == ConfinedStart.CANNOT_RUN) {
      reportObstacle("it was not allowed to run a command; --allow FOLDER permits a toolchain");
    }
  }

  /** If memory runs out, Linux then ends the program, and not the grader. */
  private static void endFirstWithoutMemory(Process process) {
    try {
      Files.writeString(ProcFiles.path(process.pid(), "oom_score_adj"), "1000");
    } catch (IOException unavailable) {
      // The program has ended already, or this system has no such file.
    }
  }
}
