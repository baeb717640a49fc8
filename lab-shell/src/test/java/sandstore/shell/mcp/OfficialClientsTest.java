// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.OnProcesses;
import sandstore.RequiredTool;
import sandstore.wire.ProcessTree;

/**
 * The inspector and the client of the protocol's authors drive the real launcher, and {@code serve
 * mcp}.
 */
@Tag("faces")
@OnProcesses
final class OfficialClientsTest {
  private static final Path CLIENTS = Path.of("target/mcp-clients").toAbsolutePath();
  private static final String LAUNCHER = Path.of("lab").toAbsolutePath().toString();

  @TempDir Path folder;

  @BeforeAll
  static void install() throws Exception {
    Files.createDirectories(CLIENTS);
    for (String name : List.of("package.json", "client.mjs")) {
      Files.copy(
          Path.of("src/test/resources/mcp", name),
          CLIENTS.resolve(name),
          StandardCopyOption.REPLACE_EXISTING);
    }
    boolean installed =
        run("npm", "install", "--ignore-scripts", "--no-audit", "--prefer-offline") == 0;
    String reason = "npm could not install the MCP clients; see " + CLIENTS.resolve("output");
    RequiredTool.check(installed, reason);
    ok("env", "LAB_ARCHIVES=now", LAUNCHER, "--version"); // a client would not wait for a build
  }

  @ParameterizedTest
  @ValueSource(strings = {"legacy", "modern"})
  void bothDriveTheLab(String era) throws Exception {
    try (LearnersLab lab = new LearnersLab(folder)) {
      String home = folder.resolve("home").toString();
      Matcher served =
          Pattern.compile("(?s)(http\\S+/mcp).*Bearer (\\S+)")
              .matcher(lab.type("up basic; serve mcp --act"));
      assertThat(served.find()).isTrue();
      ok("node", "client.mjs", era, LAUNCHER, "mcp", "--act", "--home", home);
      ok("node", "client.mjs", era, served.group(1), served.group(2));

      var server =
          Map.of("command", LAUNCHER, "args", List.of("mcp", "--home", home), "protocolEra", era);
      Path config = folder.resolve("inspector.json");
      Assistant.JSON.writeValue(config.toFile(), Map.of("mcpServers", Map.of("lab", server)));
      String answer =
          ok(
              "mcp-inspector",
              "--cli",
              "--config",
              config.toString(),
              "--server",
              "lab",
              "--method",
              "tools/call",
              "--tool-name",
              "cat",
              "--tool-arg",
              "remote=/greeting");
      assertThat(answer).contains("hello " + era);
      assertThat(answer.contains("io.modelcontextprotocol/serverInfo"))
          .as(answer)
          .isEqualTo(era.equals("modern"));
    }
  }

  private static String ok(String... command) throws Exception {
    int status = run(command);
    String output = Files.readString(CLIENTS.resolve("output"));
    assertThat(status).as("%s", output).isZero();
    return output;
  }

  private static int run(String... words) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "PATH=" + CLIENTS.resolve("node_modules/.bin") + ":" + System.getenv("PATH")));
    command.addAll(List.of(words));
    Process process =
        new ProcessBuilder(command)
            .directory(CLIENTS.toFile())
            .redirectErrorStream(true)
            .redirectOutput(CLIENTS.resolve("output").toFile())
            .start();
    try {
      return process.waitFor();
    } finally {
      ProcessTree.descendants(process).forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }
}
