package sandstore.lab.command.cluster;

import com.google.auto.service.AutoService;
import java.util.Map;
import picocli.CommandLine.Command;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.reply.Style;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ACTING_KEY)
@Command(
    name = "attach",
    headerHeading = "Cluster",
    description = "Says how another terminal on this machine joins this lab.",
    footer = {
      "Commands that you type there run here, on the same cluster. So you can watch events in one",
      "terminal and break things in the other. The cluster stays up when you leave. Type in a",
      "shell:",
      "",
      "  lab attach",
      "  lab attach --home DIR",
      "  lab attach -c 'status'",
      "  lab watch --read-only          (for a projector: it changes nothing)"
    })
public final class Attach implements LabCommand {
  @Override
  public void run(CommandContext context) {
    String line = "lab attach --home " + quoted(context.lab().home().toString());
    context.result("attach", Map.of("line", line), "in another terminal: " + Style.STRONG.of(line));
  }

  private static String quoted(String path) {
    return path.matches("[\\w./+:@%-]+") ? path : "'" + path.replace("'", "'\\''") + "'";
  }
}
