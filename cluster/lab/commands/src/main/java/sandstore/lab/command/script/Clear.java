// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.script;

import com.google.auto.service.AutoService;
import picocli.CommandLine.Command;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.reply.ScreenResult;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ANY_KEY, effect = Rights.Effect.OBSERVES)
@Command(
    name = "clear",
    headerHeading = "Scripts",
    description = "Clears the screen, as Ctrl-L does.",
    footer = {"It does nothing in a script.", "", "  clear", "", "Related words: cls."})
public final class Clear implements LabCommand {

  @Override
  public void run(CommandContext context) {
    context.result(new ScreenResult.ClearScreen());
  }
}
