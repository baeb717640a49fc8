package sandstore.benchmarks.figures;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.wire.ProcessTree;

/** Another lab at its prompt, started by the launcher. {@code script} provides its terminal. */
final class PromptProcess implements AutoCloseable {
  /** The prompt sends this just before it reads a line. */
  private static final String BRACKETED_PASTE_ON = "\u001b[?2004h";

  private static final int MAX_MATCH_CHARS = 4096;

  private static final String JSON_FAILURE = "\"kind\":\"failure\"";

  private final Process process;

  private PromptProcess(Process process) {
    this.process = process;
  }

  /**
   * Starts a lab, and waits for its prompt.
   *
   * @param home a home that no other lab uses
   * @return empty when this lab was not started by its launcher, or there is no {@code script}
   */
  static Optional<PromptProcess> start(Path home, String... options) {
    return ownLauncher().flatMap(launcher -> start(launcher, home, options));
  }

  /** Empty when this lab was not started by its launcher. */
  static Optional<Path> ownLauncher() {
    return Optional.ofNullable(System.getProperty("lab.root"))
        .map(root ->
            Files.exists(Path.of(root, "lab.jar"))
                ? Path.of(root, "lab")
                : Path.of(root, "lab-shell", "lab"));
  }

  /** Starts the lab of any launcher; empty if it shows no prompt. */
  static Optional<PromptProcess> start(Path launcher, Path home, String... options) {
    List<String> command = new ArrayList<>(List.of(launcher.toString(), "--home", home.toString()));
    command.addAll(List.of(options));
    ProcessBuilder builder = new ProcessBuilder(onTerminal(command)).redirectErrorStream(true);
    builder.environment().put("TERM", "xterm");
    try {
      PromptProcess prompt = new PromptProcess(builder.start());
      prompt.await(Pattern.quote(BRACKETED_PASTE_ON));
      return Optional.of(prompt);
    } catch (IOException noPrompt) {
      return Optional.empty();
    }
  }

  /**
   * {@code script} takes its command differently on Linux and on BSD. Its terminal has no size, and
   * so no status line, unless the command sets one.
   */
  private static List<String> onTerminal(List<String> command) {
    if (System.getProperty("os.name", "").startsWith("Linux")) {
      List<String> words = command.stream().map(word -> word.replace("'", "'\\''")).toList();
      String line = "stty cols 120 rows 40; exec '" + String.join("' '", words) + "'";
      return List.of("script", "-q", "-c", line, "/dev/null");
    }
    return Stream.concat(Stream.of("script", "-q", "/dev/null"), command.stream()).toList();
  }

  /**
   * Types a line, and returns the field {@code seconds} of its result. The lab needs {@code
   * --json}.
   */
  double seconds(String line) throws IOException {
    return Double.parseDouble(run(line, "\"seconds\":([0-9.E-]+)[,}]", JSON_FAILURE));
  }

  /**
   * Types a line that ends with its only {@code wait}, and returns the seconds until that is true.
   * The lab needs {@code --json}.
   */
  double secondsUntilTrue(String line) throws IOException {
    long began = System.nanoTime();
    run(line, "(\"condition\":)", JSON_FAILURE);
    return TestBed.secondsSince(began);
  }

  /** Starts a Raft cluster, and waits until it is up. The lab must run without {@code --json}. */
  void up(int nodes) throws IOException {
    run("up raft --nodes " + nodes, "(is up in)", "(?:failed|refused|unknown)");
  }

  /**
   * Types a line, and waits for one of two patterns. Returns the first group of {@code success}.
   */
  private String run(String line, String success, String failure) throws IOException {
    process.getOutputStream().write((line + "\r").getBytes(StandardCharsets.UTF_8));
    process.getOutputStream().flush();
    Matcher result = await(success + "|" + failure + ".*\r");
    if (result.group(1) == null) {
      throw new IOException(line + " failed: " + result.group().strip());
    }
    return result.group(1);
  }

  /** The lab and all processes that it has started. */
  List<Long> pids() {
    return ProcessTree.descendants(process).stream().map(ProcessHandle::pid).toList();
  }

  private Matcher await(String regex) throws IOException {
    StringBuilder seen = new StringBuilder();
    Matcher matcher = Pattern.compile(regex).matcher(seen);
    byte[] buffer = new byte[1024];
    while (!matcher.reset().find()) {
      int n = process.getInputStream().read(buffer);
      if (n < 0) {
        throw new EOFException("the measured lab has ended");
      }
      seen.delete(0, Math.max(0, seen.length() - MAX_MATCH_CHARS));
      seen.append(new String(buffer, 0, n, StandardCharsets.ISO_8859_1));
    }
    return matcher;
  }

  @Override
  public void close() throws IOException {
    if (process.isAlive()) {
      process.children().forEach(ProcessHandle::destroy);
    }
    process.getInputStream().transferTo(OutputStream.nullOutputStream()); // until the lab has ended
    process.destroy();
  }
}
