package sandstore.lab.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;
import sandstore.proto.ExitReason;
import sandstore.wire.NodeId;
import sandstore.wire.ProcFiles;
import sandstore.wire.transport.DaemonThreads;

/** One process of a node, from its start to its end. */
public final class NodeProcess implements NodeHandle {
  private static final Pattern LISTENING = Pattern.compile("LISTENING ([0-9]{1,5}) ([0-9]{1,18})");
  private static final String REFUSED = "REFUSED ";
  private static final Pattern JVM_NOTICE =
      Pattern.compile("(NOTE: )?Picked up |OpenJDK |WARNING: |SLF4J|Error occurred during init");

  private static final int SIGKILL = 9;

  /**
   * The port that a node reported.
   *
   * @param incarnation counts the starts on its folder
   */
  public record Listening(int port, long incarnation) {}

  private final NodeId node;
  private final Process process;
  private final Path errors;
  private final CompletableFuture<Listening> listening = new CompletableFuture<>();
  private volatile ExitReason.Kind actOfLab = ExitReason.Kind.OTHER;
  private volatile long signalNanos;
  private volatile String refusal = "";
  private volatile boolean paused;
  private boolean guarded;

  NodeProcess(NodeId node, Process process, Path errors) {
    this.node = node;
    this.process = process;
    this.errors = errors;
  }

  /** Reads standard output to its end, because a full pipe would block the node. */
  void listen() {
    new DaemonThreads(node + "-output").newThread(this::readOutput).start();
  }

  private void readOutput() {
    try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = out.readLine(); line != null; line = out.readLine()) {
        Matcher m = LISTENING.matcher(line);
        if (m.matches()) {
          listening.complete(
              new Listening(Integer.parseInt(m.group(1)), Long.parseLong(m.group(2))));
        } else if (line.startsWith(REFUSED)) {
          refusal = line.substring(REFUSED.length());
        }
      }
      listening.completeExceptionally(new IOException(node + " ended before it listened"));
    } catch (IOException e) {
      listening.completeExceptionally(e);
    }
  }

  @Override
  public NodeId node() {
    return node;
  }

  @Override
  public long pid() {
    return process.pid();
  }

  public boolean alive() {
    return process.isAlive();
  }

  /** Completes when the node serves; exceptionally if it ended before. */
  public CompletableFuture<Listening> listening() {
    return listening;
  }

  /** Completes when the process has ended. */
  public CompletableFuture<NodeProcess> onExit() {
    return process.onExit().thenApply(ended -> this);
  }

  private void noteSignal(ExitReason.Kind act) {
    signalNanos = System.nanoTime();
    actOfLab = act;
  }

  /** The {@link System#nanoTime} of the lab's last signal to end the process. */
  public long signalNanos() {
    return signalNanos;
  }

  /** SIGKILL. */
  @Override
  public void kill() {
    noteSignal(ExitReason.Kind.KILLED);
    process.toHandle().destroyForcibly();
  }

  /** SIGKILL, reported as a power failure. */
  public void losePower() {
    noteSignal(ExitReason.Kind.POWER_CUT);
    process.toHandle().destroyForcibly();
  }

  /**
   * SIGTERM: the node closes its files. A paused process is resumed, so that it can handle the
   * signal.
   */
  @Override
  public void stop() throws IOException, InterruptedException {
    noteSignal(ExitReason.Kind.STOPPED);
    // Process.destroy would close our end of its input too, and that means "the lab is gone".
    process.toHandle().destroy();
    if (paused) {
      resume();
    }
  }

  /** SIGSTOP. The process cannot notice it. */
  @Override
  public synchronized void pause() throws IOException, InterruptedException {
    signal("STOP");
    paused = true;
    if (!guarded) {
      guarded = true;
      new DaemonThreads(node + "-pause").newThread(this::guardPause).start();
    }
  }

  /** Restores the pause each second, until the lab resumes the process or it ends. */
  private void guardPause() {
    try {
      boolean goesOn = true;
      while (goesOn && !process.waitFor(1, TimeUnit.SECONDS)) {
        goesOn = guardOnce();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns whether the pause goes on. */
  private synchronized boolean guardOnce() throws InterruptedException {
    try {
      restorePause();
    } catch (IOException e) {
      LoggerFactory.getLogger(NodeProcess.class).debug("failed to pause {} again", node, e);
    }
    guarded = paused;
    return guarded;
  }

  /** False on a system without {@code /proc}. */
  private boolean isSeenStopped() {
    try {
      return Files.readString(ProcFiles.path(pid(), "stat")).contains(") T ");
    } catch (IOException e) {
      return false;
    }
  }

  /** Repeats SIGSTOP for a paused node: a shell's {@code fg} sends SIGCONT to the whole group. */
  public synchronized void restorePause() throws IOException, InterruptedException {
    if (paused && alive() && !isSeenStopped()) {
      signal("STOP");
    }
  }

  /** Whether the lab has paused it. */
  public boolean paused() {
    return paused;
  }

  /** SIGCONT. */
  @Override
  public synchronized void resume() throws IOException, InterruptedException {
    signal("CONT");
    paused = false;
  }

  /** Uses the shell's built-in kill, so that only sh is needed. */
  private void signal(String name) throws IOException, InterruptedException {
    Process kill =
        new ProcessBuilder("sh", "-c", "kill -\"$1\" \"$2\"", "sh", name, Long.toString(pid()))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    if (!kill.waitFor(5, TimeUnit.SECONDS) || kill.exitValue() != 0) {
      throw new IOException("failed to send SIG" + name + " to process " + pid());
    }
  }

  /** The exit status; 128 plus the signal's number if a signal ended the process. */
  public int status() {
    return process.exitValue();
  }

  /** How the lab has ended the process; {@code OTHER} if it has not. */
  public ExitReason.Kind actOfLab() {
    return actOfLab;
  }

  /** Why the process ended. Includes its error message, unless the lab ended it. */
  public String cause() {
    int status = status();
    if (actOfLab != ExitReason.Kind.OTHER) {
      return ExitCause.describe(actOfLab);
    }
    String how = ExitCause.describe(status);
    return errorMessage()
        .or(() -> status == ExitCause.SIGNALLED + SIGKILL ? memoryLimit() : Optional.empty())
        .map(message -> how + ": " + message)
        .orElse(how);
  }

  /** The kernel sends SIGKILL when a container has used up its memory. */
  private static Optional<String> memoryLimit() {
    return MachineMemory.read()
        .limit()
        .filter(limit -> limit.kills() > 0)
        .map(limit -> "the kernel has killed processes at the " + limit.describe());
  }

  /** Why it refused to start, or the first line on its standard error that is no JVM notice. */
  private Optional<String> errorMessage() {
    if (!refusal.isEmpty()) {
      return Optional.of(refusal);
    }
    try {
      return new String(Files.readAllBytes(errors), StandardCharsets.UTF_8)
          .lines()
          .map(String::strip)
          .filter(line -> !line.isEmpty() && !JVM_NOTICE.matcher(line).lookingAt())
          .findFirst();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
