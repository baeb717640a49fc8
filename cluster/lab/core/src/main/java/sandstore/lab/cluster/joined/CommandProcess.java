// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.joined;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;
import sandstore.wire.ProcessTree;
import sandstore.wire.program.DetachedCommand;
import sandstore.wire.transport.DaemonThreads;

/**
 * A shell line that runs. Its output goes to files without a name, so it never waits for a reader,
 * and a killed lab leaves no file behind.
 */
final class CommandProcess implements AutoCloseable {
  private final Process process;
  private final RandomAccessFile output;
  private final RandomAccessFile errors;

  CommandProcess(String line, Path folder) throws IOException {
    Path scratch = Files.createTempDirectory("sandstore-command");
    File out = scratch.resolve("output").toFile();
    File err = scratch.resolve("errors").toFile();
    try {
      process =
          new ProcessBuilder(DetachedCommand.of(List.of("sh", "-c", line)))
              .directory(folder.toFile())
              .redirectOutput(out)
              .redirectError(err)
              .start();
      output = new RandomAccessFile(out, "r");
      errors = new RandomAccessFile(err, "r");
    } finally {
      for (Path path : List.of(out.toPath(), err.toPath(), scratch)) {
        Files.deleteIfExists(path);
      }
    }
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Writes a few bytes to its input. */
  void write(byte[] bytes) throws IOException {
    process.getOutputStream().write(bytes);
    process.getOutputStream().flush();
  }

  /** Ends its input after these bytes, and returns its exit status; empty after the timeout. */
  OptionalInt finish(byte[] input, Duration timeout) throws InterruptedException {
    // A long input waits for its reader, and that may never come.
    new DaemonThreads("command-input").newThread(() -> endInput(input)).start();
    return process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS)
        ? OptionalInt.of(process.exitValue())
        : OptionalInt.empty();
  }

  private void endInput(byte[] input) {
    try (OutputStream to = process.getOutputStream()) {
      to.write(input);
    } catch (IOException e) {
      LoggerFactory.getLogger(CommandProcess.class).debug("a command ended before its input", e);
    }
  }

  /** All that it has printed so far. */
  byte[] output() throws IOException {
    return read(output);
  }

  String errors() throws IOException {
    return new String(read(errors), StandardCharsets.UTF_8);
  }

  private static byte[] read(RandomAccessFile file) throws IOException {
    byte[] bytes = new byte[Math.toIntExact(file.length())];
    file.seek(0);
    file.readFully(bytes);
    return bytes;
  }

  /** Kills it, if it still runs. */
  @Override
  public void close() {
    ProcessTree.descendants(process).forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
    try (output;
        errors) {
      process.getOutputStream().close();
    } catch (IOException e) {
      LoggerFactory.getLogger(CommandProcess.class).debug("failed to close a command's files", e);
    }
  }
}
