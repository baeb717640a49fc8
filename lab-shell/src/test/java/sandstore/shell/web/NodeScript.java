// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import sandstore.RequiredTool;

/** Runs scripts of the page in Node.js, without a browser. */
final class NodeScript {
  static final Path FOLDER = Path.of("src/test/resources/sandstore/shell/web");
  private static final String PAGE = "src/main/resources/sandstore/shell/web/";

  private NodeScript() {}

  /** Gives a test's program the input as JSON and the page's scripts as arguments. */
  static List<String> run(String program, Object input, String... scripts)
      throws IOException, InterruptedException {
    RequiredTool.check(
        Splitter.on(File.pathSeparator)
            .splitToStream(System.getenv().getOrDefault("PATH", ""))
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, "node"))),
        "Node.js is not installed");
    List<String> command = new ArrayList<>(List.of("node", FOLDER.resolve(program).toString()));
    for (String script : scripts) {
      command.add(PAGE + script);
    }
    Process node = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (OutputStream out = node.getOutputStream()) {
      out.write(PageJson.line(input));
    }
    String output = new String(node.getInputStream().readAllBytes(), UTF_8);
    assertThat(node.waitFor()).as(output).isZero();
    return output.lines().toList();
  }
}
