package sandstore.shell.view.bench;

import com.google.common.io.CountingOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.jline.terminal.Size;
import org.jline.terminal.impl.LineDisciplineTerminal;

/** A terminal in memory. A program types its keys, and it counts the bytes that are written. */
public final class VirtualTerminal implements AutoCloseable {
  private final CountingOutputStream output =
      new CountingOutputStream(OutputStream.nullOutputStream());
  private final LineDisciplineTerminal terminal;

  VirtualTerminal(int columns, int rows) throws IOException {
    terminal =
        new LineDisciplineTerminal("virtual", "xterm-256color", output, StandardCharsets.UTF_8);
    terminal.setSize(Size.of(columns, rows));
  }

  public LineDisciplineTerminal terminal() {
    return terminal;
  }

  public void type(String keys) throws IOException {
    terminal.processInputBytes(keys.getBytes(StandardCharsets.UTF_8));
  }

  /** Bytes so far. */
  long written() {
    return output.getCount();
  }

  @Override
  public void close() throws IOException {
    terminal.close();
  }
}
