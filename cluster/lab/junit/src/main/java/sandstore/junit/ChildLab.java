// SPDX-License-Identifier: Apache-2.0
package sandstore.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import sandstore.lab.pipe.PipeConnection;
import sandstore.lab.pipe.PipeMethod;

/**
 * A lab in a child process. It also ends, with its nodes, if the JVM of the test is killed.
 * Thread-safe.
 */
final class ChildLab implements AutoCloseable {
  private static final String MAIN = "sandstore.lab.serve.testing.PipedLabMain";
  private static final int STOP_SECONDS = 60;
  private static final int MAX_ERROR_BYTES = 8 << 10;

  /** They are meant for the JVM of the test, and could add its agents or logging to every node. */
  private static final Set<String> JVM_VARIABLES =
      Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private final Process process;
  private final PipeConnection pipe;
  private final CompletableFuture<String> errors = new CompletableFuture<>();

  /** Starts the process. {@code onServed} gets the argument of each {@link PipeMethod#SERVED}. */
  ChildLab(Consumer<String> onServed) {
    try {
      ProcessBuilder builder = new ProcessBuilder(command());
      builder.environment().keySet().removeAll(JVM_VARIABLES);
      process = builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException("the lab cannot be started: " + e.getMessage(), e);
    }
    pipe = new PipeConnection(process.getInputStream(), process.getOutputStream());
    startThread(this::readErrors);
    startThread(() ->
        pipe.serve((method, request) -> {
          onServed.accept(request);
          return List.of();
        }));
  }

  private static List<String> command() throws IOException {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // A lab runs for one test, so its start counts more than its peak speed.
    words.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Dcom.google.protobuf.use_unsafe_pre22_gencode=true",
            "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir")));
    words.addAll(List.of("-cp", RuntimeJars.classPath(), MAIN));
    return words;
  }

  private static void startThread(Runnable task) {
    Thread thread = new Thread(task, "sandstore-lab");
    thread.setDaemon(true);
    thread.start();
  }

  private void readErrors() {
    try (InputStream stream = process.getErrorStream()) {
      errors.complete(new String(stream.readNBytes(MAX_ERROR_BYTES), UTF_8));
      stream.transferTo(OutputStream.nullOutputStream());
    } catch (IOException closed) {
      errors.complete("");
    }
  }

  CompletableFuture<List<String>> send(PipeMethod method, String argument) {
    return pipe.call(method, argument);
  }

  /**
   * Waits for the result of a call.
   *
   * @throws AssertionError if it fails, or the thread is interrupted
   */
  List<String> call(PipeMethod method, String argument) {
    try {
      return send(method, argument).get();
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNull(e.getCause());
      throw new AssertionError(
          cause instanceof EOFException
              ? (argument
                      + ": the lab has ended; the command may have happened\n"
                      + errors.completeOnTimeout("", 1, TimeUnit.SECONDS).join())
                  .strip()
              : cause.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(argument + ": interrupted; the command may have happened", e);
    }
  }

  @Override
  public void close() {
    try {
      process.getOutputStream().close();
    } catch (IOException ended) {
      // The process no longer reads.
    }
    process
        .onExit()
        .completeOnTimeout(process, STOP_SECONDS, TimeUnit.SECONDS)
        .join()
        .destroyForcibly();
  }
}
