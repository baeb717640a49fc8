package sandstore.lab.command.network;

import com.google.auto.service.AutoService;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.Quantities;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ACTING_KEY, effect = Rights.Effect.FAULT)
@Command(
    name = "cut",
    headerHeading = "Network",
    description = "Cuts a link, one way or both: its messages are lost without an error.",
    footer = {
      "cut node1 -> node2 loses the requests of node1, and its replies to requests of node2.",
      "The client has a name too: client.",
      "",
      "  cut node1 -> node2",
      "  cut client <-> leader"
    })
public final class Cut implements LinkCommand {
  @Mixin private LinkArguments words = new LinkArguments();

  @Override
  public void run(CommandContext context) throws InterruptedException {
    Links links = words.links(context);
    Quantities.requireEnd(links.rest(), Links.USAGE);
    links.change(new FaultReply(context, "cut"), rule -> rule.setCut(true), "");
  }
}
