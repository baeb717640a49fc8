// SPDX-License-Identifier: Apache-2.0
package sandstore.node;

import com.google.common.reflect.Reflection;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.transport.DaemonThreads;

/**
 * A whole node inside this JVM, with real gRPC, Raft and files. To the lab it looks like the
 * process of {@link NodeMain}. It starts much faster, because its code is already loaded and
 * compiled.
 *
 * <p>A kill stops the disk, closes the events and the sockets, and only then closes the node. The
 * node cannot be paused, and it writes its log lines to the log of the tests.
 */
final class EmbeddedNode extends Process {
  private static final int SIGKILL_STATUS = 128 + 9;
  private static final int SIGTERM_STATUS = 128 + 15;

  /** Above the largest id of any system, so that no signal can reach a real process. */
  private static final AtomicLong LAST_PID = new AtomicLong(100_000_000);

  private final long pid = LAST_PID.incrementAndGet();
  private final KillableDisk disk = new KillableDisk();
  private final OpenParts parts = new OpenParts();
  private final CompletableFuture<String> firstLine = new CompletableFuture<>();

  /** The first reason to end decides the exit status. */
  private final CompletableFuture<Integer> ending = new CompletableFuture<>();

  private final CompletableFuture<Integer> exit = new CompletableFuture<>();

  private EmbeddedNode() {}

  static EmbeddedNode start(Path settings) {
    EmbeddedNode node = new EmbeddedNode();
    new DaemonThreads("embedded-" + node.pid).newThread(() -> node.run(settings)).start();
    return node;
  }

  private void run(Path file) {
    try {
      NodeSettings settings = NodeSettings.of(disk.readAll(file));
      var runtime = new NodeRuntime(disk, pid, () -> halt(NodeMain.FAIL_STOP));
      Node node = Node.start(settings, runtime, Operator.LAB, parts);
      firstLine.complete(
          ending.isDone() ? "" : "LISTENING " + node.port() + " " + node.incarnation());
      ending.join();
      node.close();
    } catch (IOException | IllegalArgumentException e) {
      if (ending.complete(NodeMain.REFUSED)) {
        firstLine.complete("REFUSED " + NodeMain.reason(e, file).replaceAll("\\R", " "));
      }
    } finally {
      ending.complete(1); // as after an uncaught exception
      disk.kill(() -> {}); // no thread that is left may change the folder
      firstLine.complete("");
      exit.complete(ending.join());
    }
  }

  private void halt(int status) {
    disk.kill(() -> {
      parts.closeOutputs();
      ending.complete(status);
    });
  }

  @Override
  public long pid() {
    return pid;
  }

  @Override
  public void destroy() {
    ending.complete(SIGTERM_STATUS);
  }

  @Override
  public Process destroyForcibly() {
    halt(SIGKILL_STATUS);
    return this;
  }

  /** The lab uses the handle only for SIGTERM and SIGKILL. */
  @Override
  public ProcessHandle toHandle() {
    return Reflection.newProxy(
        ProcessHandle.class,
        (handle, method, arguments) -> {
          switch (method.getName()) {
            case "destroy" -> destroy();
            case "destroyForcibly" -> destroyForcibly();
            default -> throw new UnsupportedOperationException(method.getName());
          }
          return true;
        });
  }

  @Override
  public InputStream getInputStream() {
    return new ByteArrayInputStream((firstLine.join() + "\n").getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public InputStream getErrorStream() {
    return InputStream.nullInputStream();
  }

  @Override
  public OutputStream getOutputStream() {
    return OutputStream.nullOutputStream();
  }

  @Override
  public CompletableFuture<Process> onExit() {
    return exit.thenApply(status -> this);
  }

  @Override
  public boolean isAlive() {
    return !exit.isDone();
  }

  @Override
  public int waitFor() {
    return exit.join();
  }

  @Override
  public int exitValue() {
    if (isAlive()) {
      throw new IllegalThreadStateException("the node has not exited");
    }
    return exit.join();
  }
}
