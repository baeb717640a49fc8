package sandstore.lab.command.cluster;

import com.google.auto.service.AutoService;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.NodeText;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ACTING_KEY)
@Command(
    name = "down",
    headerHeading = "Cluster",
    description = "Ends all nodes. Their data stays; up starts them again.",
    footer = {"  down", "  up"})
public final class Down implements LabCommand {
  @Override
  public void run(CommandContext context) throws InterruptedException {
    List<String> nodes = NodeText.names(context.cluster().nodes());
    context.lab().lifecycle().down();
    String text = "down; the data stays (up uses it again, reset deletes it)";
    context.result("down", Map.of("nodes", nodes), text);
  }
}
