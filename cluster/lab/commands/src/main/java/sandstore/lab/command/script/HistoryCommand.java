// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.script;

import static sandstore.lab.Allow.Caller.READ_ONLY;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.LocalFiles;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.OBSERVES)
@Allow(to = READ_ONLY)
@Command(
    name = "history",
    headerHeading = "Scripts",
    description = "Shows the lines that you typed at the prompt.",
    footer = {
      "The up arrow recalls an earlier line, and Ctrl-R searches for one.",
      "",
      "  history",
      "  history 100"
    })
public final class HistoryCommand implements LabCommand {

  @Parameters(
      paramLabel = "N",
      arity = "0..1",
      converter = Quantities.AsCount.class,
      description = "how many of the latest lines to show (default: ${DEFAULT-VALUE})")
  private int limit = 20;

  @ResultKind("history")
  record Typed(List<String> lines) {}

  @Override
  public void run(CommandContext context) throws IOException {
    List<String> lines =
        LocalFiles.lastLines(LabHome.historyFile(context.lab().home()), limit).stream()
            .map(HistoryCommand::unescape)
            .toList();
    context.result(
        new Typed(lines),
        lines.isEmpty()
            ? List.of("no line was typed at a prompt yet")
            : lines.stream().flatMap(String::lines).map(Style::sanitize).toList());
  }

  /** JLine escapes backslashes and line ends in its file. */
  private static String unescape(String line) {
    return Pattern.compile("\\\\(.)")
        .matcher(line)
        .replaceAll(m -> m.group(1).matches("[nr]") ? "\n" : "$1");
  }
}
