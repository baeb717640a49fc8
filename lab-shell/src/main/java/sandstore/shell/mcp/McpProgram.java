// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.mcp;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import sandstore.lab.attach.AttachedConfinedSession;
import sandstore.lab.serve.mcp.McpStdio;
import sandstore.log.ConsoleLog;

/**
 * Runs {@code lab mcp}. It writes no file, so it can start before the first lab.
 *
 * @param act whether the assistant may change the cluster
 */
public record McpProgram(Path home, boolean act) {
  /**
   * Serves until standard input ends. Only the protocol goes to {@code out}.
   *
   * @param atTerminal a user has started it by hand, and gets a hint
   */
  public void serve(PrintStream out, boolean atTerminal) throws IOException, InterruptedException {
    System.setOut(System.err); // for all that a library may print
    ConsoleLog.open(); // assistants keep the standard error of a server in their own log
    if (atTerminal) {
      System.err.println(
          "lab: waiting for an assistant; lab mcp --config prints its settings; Ctrl-D ends");
    }
    McpStdio.serve(() -> AttachedConfinedSession.connect(home), act, System.in, out);
  }

  /**
   * The settings with which assistants start this program. They do not pass on the shell's
   * environment.
   */
  public String settings() {
    List<String> command = new ArrayList<>();
    Stream.of("LAB_JAVA_HOME", "JAVA_HOME")
        .filter(variable -> !System.getenv().getOrDefault(variable, "").isEmpty())
        .findFirst()
        .ifPresent(
            variable -> command.addAll(List.of("env", variable + "=" + System.getenv(variable))));
    command.addAll(List.of(launcher(), "mcp", "--home", home.toString()));
    if (act) {
      command.add("--act");
    }
    return AssistantSettings.of(command);
  }

  private static String launcher() {
    String root = System.getProperty("lab.root");
    if (root == null) {
      return "lab";
    }
    boolean packaged = Files.exists(Path.of(root, "lab.jar"));
    return Path.of(root, packaged ? "lab" : "lab-shell/lab").toString();
  }
}
