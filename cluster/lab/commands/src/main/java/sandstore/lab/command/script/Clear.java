// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.script;

import static sandstore.lab.Allow.Caller.ALL;

import com.google.auto.service.AutoService;
import picocli.CommandLine.Command;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.reply.ScreenResult;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.OBSERVES)
@Allow(to = ALL)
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
