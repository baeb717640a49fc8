package sandstore.lab.figures;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/**
 * Measures the time from the start of the launcher until the prompt accepts input. {@code script}
 * provides the terminal.
 */
final class PromptStart {
  /** The prompt sends this just before it reads a line. */
  private static final String BRACKETED_PASTE_ON = "\u001b[?2004h";

  private PromptStart() {}

  /**
   * Starts the launcher once.
   *
   * @param home a home that no other lab uses
   * @return empty when this lab was not started by its launcher, or there is no {@code script}
   */
  static OptionalDouble seconds(Path home) throws IOException, InterruptedException {
    String root = System.getProperty("lab.root", "");
    if (root.isEmpty()) {
      return OptionalDouble.empty();
    }
    List<String> command =
        onTerminal(Path.of(root, "lab-shell", "lab").toString(), "--home", home.toString());
    long started = System.nanoTime();
    Process process;
    try {
      ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
      builder.environment().put("TERM", "xterm");
      process = builder.start();
    } catch (IOException noScript) {
      return OptionalDouble.empty();
    }
    boolean ready = awaitPrompt(process.getInputStream());
    double seconds = (System.nanoTime() - started) / 1e9;
    process.getOutputStream().close();
    process.descendants().forEach(ProcessHandle::destroy);
    process.destroy();
    process.waitFor();
    return ready ? OptionalDouble.of(seconds) : OptionalDouble.empty();
  }

  /** {@code script} takes its command differently on Linux and on BSD. */
  private static List<String> onTerminal(String... command) {
    if (System.getProperty("os.name", "").startsWith("Linux")) {
      String line = "exec '" + String.join("' '", command) + "'";
      return List.of("script", "-q", "-c", line, "/dev/null");
    }
    List<String> bsd = new ArrayList<>(List.of("script", "-q", "/dev/null"));
    bsd.addAll(List.of(command));
    return bsd;
  }

  private static boolean awaitPrompt(InputStream terminal) throws IOException {
    StringBuilder seen = new StringBuilder();
    byte[] buffer = new byte[1024];
    for (int n = terminal.read(buffer); n >= 0; n = terminal.read(buffer)) {
      seen.append(new String(buffer, 0, n, StandardCharsets.ISO_8859_1));
      if (seen.indexOf(BRACKETED_PASTE_ON) >= 0) {
        return true;
      }
    }
    return false;
  }
}
