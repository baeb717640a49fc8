// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.part;

import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import sandstore.wire.ProcFiles;
import sandstore.wire.program.LaunchedProgram;
import sandstore.wire.program.ProgramLauncher;

/**
 * A child process with its standard input and output. A read or write blocks the calling thread
 * until it is done, or until another thread calls {@link #close}.
 *
 * <p>A read from the pipe of a {@link Process} ends only when all its writers have ended, and a
 * program can leave an orphan behind. So on Linux, the program gets named pipes, whose channels
 * also end a read when they are closed or their thread is interrupted.
 */
final class ProgramPipes implements AutoCloseable {
  private final LaunchedProgram program;
  private final OutputStream inputStream;
  private final InputStream outputStream;
  private final WritableByteChannel input;
  private final ReadableByteChannel output;

  private ProgramPipes(
      LaunchedProgram program, OutputStream inputStream, InputStream outputStream) {
    this.program = program;
    this.inputStream = inputStream;
    this.outputStream = outputStream;
    input = Channels.newChannel(inputStream);
    output = Channels.newChannel(outputStream);
  }

  static ProgramPipes start(ProgramLauncher launcher, ProcessBuilder builder) throws IOException {
    Optional<Path> folder = ProcFiles.available() ? makeNamedPipes() : Optional.empty();
    if (folder.isEmpty()) {
      LaunchedProgram program = launcher.start(builder);
      Process process = program.process();
      return new ProgramPipes(program, process.getOutputStream(), process.getInputStream());
    }
    File in = folder.get().resolve("in").toFile();
    File out = folder.get().resolve("out").toFile();
    // To open one end of a named pipe blocks, unless the other end is open.
    try (var _ = new RandomAccessFile(in, "rw");
        var _ = new RandomAccessFile(out, "rw")) {
      LaunchedProgram program = launcher.start(builder.redirectInput(in).redirectOutput(out));
      return new ProgramPipes(program, new FileOutputStream(in), new FileInputStream(out));
    } finally {
      delete(folder.get());
    }
  }

  /** Returns their folder; empty without {@code mkfifo} or a place for temporary files. */
  private static Optional<Path> makeNamedPipes() throws IOException {
    Path folder = null;
    try {
      folder = Files.createTempDirectory("sandstore-program").toAbsolutePath();
      Process mkfifo = new ProcessBuilder("mkfifo", "in", "out").directory(folder.toFile()).start();
      if (mkfifo.onExit().join().exitValue() == 0) {
        return Optional.of(folder);
      }
    } catch (IOException unavailable) {
      // The pipes of the process serve instead.
    }
    if (folder != null) {
      delete(folder);
    }
    return Optional.empty();
  }

  private static void delete(Path folder) throws IOException {
    for (Path path : List.of(folder.resolve("in"), folder.resolve("out"), folder)) {
      Files.deleteIfExists(path);
    }
  }

  Process process() {
    return program.process();
  }

  void write(byte[] bytes) throws IOException {
    ByteBuffer rest = ByteBuffer.wrap(bytes);
    while (rest.hasRemaining()) {
      input.write(rest);
    }
    inputStream.flush();
  }

  /** Waits for at least one byte. Returns their number, or -1 at the end of the output. */
  int read(byte[] buffer) throws IOException {
    return output.read(ByteBuffer.wrap(buffer));
  }

  /** The number of bytes that a read gets without waiting. */
  int available() throws IOException {
    return outputStream.available();
  }

  /** False after {@link #close}, and after an interrupt of a read or write. */
  boolean isOpen() {
    return input.isOpen() && output.isOpen();
  }

  /** Kills the program and its children. */
  @Override
  public void close() {
    program.close();
    for (Channel channel : List.of(output, input)) {
      try {
        channel.close();
      } catch (IOException unflushed) {
        // A killed program needs no further input.
      }
    }
  }
}
