package sandstore.lab.process;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import sandstore.lab.text.ResourceText;

/**
 * A shell process that outlives the lab and kills the remaining nodes. It reads the start time of
 * each process itself, so that it can compare times of the same format later. Thread-safe.
 */
public final class Watchdog implements AutoCloseable {
  private static final String SCRIPT = "watchdog.sh";

  private final Process shell;
  private final OutputStream pipe;

  private Watchdog(Process shell) {
    this.shell = shell;
    this.pipe = shell.getOutputStream();
  }

  public static Watchdog start() throws IOException {
    String script = ResourceText.of(Watchdog.class, SCRIPT);
    ProcessBuilder builder =
        new ProcessBuilder(
            DetachedCommand.of(List.of("sh", "-c", script, "sandstore-watchdog"), "TERM"));
    builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
    builder.redirectError(ProcessBuilder.Redirect.DISCARD);
    return new Watchdog(builder.start());
  }

  /** Registers a process that must not outlive the lab. Takes effect shortly after the call. */
  public void add(long pid) throws IOException {
    send("add " + pid);
  }

  /**
   * Like {@link #add}, for a process that leads a group. The whole group is killed, also after its
   * leader has exited.
   */
  public void addGroup(long pid) throws IOException {
    send("group " + pid);
  }

  /** Forgets an exited process, because the system may reuse its id. */
  public void forget(long pid) throws IOException {
    send("gone " + pid);
  }

  private synchronized void send(String line) throws IOException {
    pipe.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
    pipe.flush();
  }

  ProcessHandle handle() {
    return shell.toHandle();
  }

  /** Ends the watchdog, which kills all processes that are still registered. */
  @Override
  public void close() throws IOException {
    synchronized (this) {
      pipe.close();
    }
    try {
      if (!shell.waitFor(5, TimeUnit.SECONDS)) {
        shell.destroyForcibly();
      }
    } catch (InterruptedException e) {
      shell.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
