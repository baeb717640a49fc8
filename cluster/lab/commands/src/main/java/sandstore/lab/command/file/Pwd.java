// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.file;

import static sandstore.lab.Allow.Caller.ALL;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.OBSERVES)
@Allow(to = ALL)
@Command(
    name = "pwd",
    headerHeading = "Files",
    description = "Shows the current folder of the store, which cd changes.",
    footer = {"  pwd"})
public final class Pwd implements LabCommand {

  @Override
  public void run(CommandContext context) {
    String path = context.currentFolder().path();
    List<String> text = new ArrayList<>(List.of(Style.sanitize(path)));
    if (context.isTrusted()) {
      text.add(
          Style.DIM.of("local paths begin in " + Style.sanitize(context.local(".").toString())));
    }
    context.result(new ScreenResult.CurrentPath(path), text);
  }
}
