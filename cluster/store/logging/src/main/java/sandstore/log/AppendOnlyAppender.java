package sandstore.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Appends each line to a file with one write, so that a kill never cuts a line. A full file is
 * rotated to {@code node1.log.1}, and that one to {@code .2}. Logback's own file appenders can do
 * the same, but load seventy classes before the first line.
 */
final class AppendOnlyAppender extends AppenderBase<ILoggingEvent> {
  private final Path file;
  private final boolean keep;
  private final long maxBytes;
  private final LogLine line = new LogLine();
  private OutputStream out = OutputStream.nullOutputStream();
  private long bytes;

  /**
   * @param keep true appends to the file and keeps two older files; false truncates it and never
   *     rotates
   */
  AppendOnlyAppender(Path file, boolean keep, long maxBytes) {
    this.file = file;
    this.keep = keep;
    this.maxBytes = maxBytes;
  }

  @Override
  public void start() {
    try {
      open(keep);
      super.start();
    } catch (IOException e) {
      addError("cannot write to " + file, e);
    }
  }

  private void open(boolean append) throws IOException {
    Path folder = file.getParent();
    if (folder != null) {
      Files.createDirectories(folder);
    }
    var mode = append ? StandardOpenOption.APPEND : StandardOpenOption.TRUNCATE_EXISTING;
    out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, mode);
    bytes = append ? Files.size(file) : 0;
  }

  @Override
  protected void append(ILoggingEvent event) {
    byte[] text = line.of(event);
    try {
      if (keep && bytes > 0 && bytes + text.length > maxBytes) {
        rotate();
      }
      out.write(text);
      bytes += text.length;
    } catch (IOException e) {
      addError("cannot write to " + file, e);
    }
  }

  private void rotate() throws IOException {
    out.close();
    if (Files.exists(older(1))) {
      Files.move(older(1), older(2), StandardCopyOption.REPLACE_EXISTING);
    }
    Files.move(file, older(1), StandardCopyOption.REPLACE_EXISTING);
    open(false);
  }

  private Path older(int generation) {
    return file.resolveSibling(file.getFileName() + "." + generation);
  }

  @Override
  public void stop() {
    super.stop(); // the base class appends nothing after this
    try {
      out.close();
    } catch (IOException e) {
      addError("cannot close " + file, e);
    }
  }
}
