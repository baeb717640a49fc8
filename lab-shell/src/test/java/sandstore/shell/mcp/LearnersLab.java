// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.attach.AttachServer;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;

/** The lab in the learner's terminal, with real nodes. */
final class LearnersLab implements AutoCloseable {
  private final Lab lab;

  LearnersLab(Path folder) {
    lab = new LocalLab(TestNodes.settings(folder));
    new AttachServer(lab).open();
  }

  /** Runs a line that must succeed, and returns its text. */
  String type(String line) {
    Queue<String> text = new ConcurrentLinkedQueue<>();
    CommandResult result =
        lab.run(
            line,
            reply -> {
              if (reply instanceof Reply.Result r) {
                text.addAll(r.text());
              }
            });
    assertThat(result).as(line).isEqualTo(CommandResult.OK);
    return Style.strip(String.join("\n", text));
  }

  String card() {
    return lab.card().toString();
  }

  @Override
  public void close() {
    lab.close();
  }
}
