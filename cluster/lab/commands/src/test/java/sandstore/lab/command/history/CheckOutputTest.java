// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;

final class CheckOutputTest {
  @Test
  void aHistoryThatWasNotSavedIsNotReportedAsSaved(@TempDir Path folder) throws Exception {
    Files.writeString(
        folder.resolve("h.edn"),
        """
        {:process 0, :type :invoke, :f :write, :value 1}
        {:process 0, :type :ok, :f :write, :value 1}
        """);
    Check check =
        CommandLine.populateCommand(
            new Check(), "h.edn", "--save", "missing/keys/", "--html", "page.html");
    List<Reply> replies = new ArrayList<>();

    CommandResult result =
        check.examine(folder.resolve("home"), folder::resolve, false, replies::add);

    assertThat(result.status()).isEqualTo(1);
    assertThat(((Reply.Result) replies.get(replies.size() - 1)).text())
        .map(Style::strip)
        .contains("the page is in page.html")
        .anyMatch(line -> line.startsWith("the history in missing/keys/ is incomplete"))
        .noneMatch(line -> line.startsWith("the history is in"));
  }
}
