package sandstore.lab.command.cluster;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.READ_ONLY;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import picocli.CommandLine.Command;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;

@AutoService(LabCommand.class)
@Rights
@Allow(to = {LESSON, REMOTE, READ_ONLY})
@Command(
    name = "attach",
    headerHeading = "Cluster",
    description = "Explains how to use this lab from another terminal on this machine.",
    footer = {
      "Commands that you type in the attached terminal run in this lab, on the same cluster. So",
      "you can watch events in one terminal and inject faults in the other. The cluster stays up",
      "when you close the attached terminal. To attach, type one of these lines in a shell:",
      "",
      "  lab attach",
      "  lab attach --home DIR",
      "  lab attach -c 'status'",
      "  lab watch --read-only          (for a projector: it changes nothing)"
    })
public final class Attach implements ImmediateCommand {

  /**
   * @param line the shell command that opens a second terminal
   */
  @ResultKind("attach")
  record Invitation(String line) {}

  @Override
  public void run(CommandContext context) {
    String line = "lab attach --home " + quoted(context.lab().home().toString());
    context.result(new Invitation(line), "in another terminal: " + Style.STRONG.of(line));
  }

  private static String quoted(String path) {
    return path.matches("[\\w./+:@%-]+") ? path : "'" + path.replace("'", "'\\''") + "'";
  }
}
