package sandstore.shell;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import sandstore.wire.error.ErrorText;

/**
 * Writes results to standard output and notices when that fails. A {@link PrintStream} alone hides
 * that a disk is full, or that the program at the other end of a pipe has ended.
 *
 * <p>The first failed write interrupts the running command, because its results are lost.
 */
final class StandardOutput {
  /** A shell reports this for a program that a closed pipe has ended: 128 + SIGPIPE. */
  private static final int PIPE_CLOSED = 141;

  private static final int FAILURE = 1;

  private static final int FILE_TYPE = 0170000;
  private static final int PIPE = 0010000;
  private static final int SOCKET = 0140000;

  /** Results are lost, so no more commands run. */
  static final class OutputLostException extends RuntimeException {}

  private final PrintStream stream;
  private final BooleanSupplier isPipe;
  private @Nullable IOException problem;
  private @Nullable Thread running;
  private boolean keepsGoing;

  /**
   * @param isPipe whether another program reads the output; then a failed write means that it ended
   */
  StandardOutput(OutputStream to, BooleanSupplier isPipe) {
    this.isPipe = isPipe;
    stream = new PrintStream(new CheckedStream(to), false, Streams.charset());
  }

  /** The output of this process. */
  static StandardOutput ofProcess() {
    return new StandardOutput(new FileOutputStream(FileDescriptor.out), StandardOutput::endsInPipe);
  }

  /** Buffered until it is flushed. */
  PrintStream stream() {
    return stream;
  }

  /**
   * A command starts on this thread. It runs until {@link #endCommand}.
   *
   * @param anyway go on with commands even if the disk is full
   */
  synchronized void beginCommand(boolean anyway) {
    running = Thread.currentThread();
    keepsGoing = anyway;
  }

  /**
   * The command has ended.
   *
   * @throws OutputLostException if no more commands may run
   */
  synchronized void endCommand() {
    running = null;
    IOException failed = problem;
    if (failed != null && mustStop(failed)) {
      var unused = Thread.interrupted(); // the interrupt was for the command
      throw new OutputLostException();
    }
  }

  private boolean mustStop(IOException failed) {
    return !keepsGoing || pipeClosed(failed);
  }

  /**
   * The exit status of this process. A command whose result was lost did not succeed.
   *
   * @param status of the commands
   * @param err gets the reason, except for a closed pipe
   */
  synchronized int status(int status, PrintStream err) {
    stream.flush();
    IOException failed = problem;
    if (failed == null) {
      return status;
    }
    if (pipeClosed(failed)) {
      return status == 0 ? PIPE_CLOSED : status;
    }
    err.println(
        "lab: standard output cannot be written ("
            + ErrorText.of(failed)
            + "); the commands did run, but some of their results are lost");
    return status == 0 ? FAILURE : status;
  }

  private boolean pipeClosed(IOException failed) {
    return "Broken pipe".equals(failed.getMessage()) || isPipe.getAsBoolean();
  }

  /** The system's error message depends on the locale, so this looks at the file type. */
  private static boolean endsInPipe() {
    try {
      int type = (int) Files.getAttribute(Path.of("/dev/fd/1"), "unix:mode") & FILE_TYPE;
      return type == PIPE || type == SOCKET;
    } catch (IOException | UnsupportedOperationException | IllegalArgumentException unknown) {
      return false;
    }
  }

  private synchronized void failed(IOException e) {
    if (problem == null) {
      problem = e;
      if (running != null && mustStop(e)) {
        running.interrupt();
      }
    }
  }

  private final class CheckedStream extends FilterOutputStream {
    CheckedStream(OutputStream to) {
      super(to);
    }

    @Override
    public void write(int b) throws IOException {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      try {
        out.write(bytes, offset, length);
      } catch (IOException e) {
        failed(e);
        throw e;
      }
    }
  }
}
