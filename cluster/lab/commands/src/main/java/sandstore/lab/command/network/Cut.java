package sandstore.lab.command.network;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.Quantities;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT, faults = Rights.Faults.RULES)
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "cut",
    headerHeading = "Network",
    description =
        "Cuts a link in one or both directions: its messages are dropped without an error.",
    footer = {
      "Cutting node1 -> node2 drops the requests that node1 sends to node2, and also its replies",
      "to requests from node2. The lab's client has the name client.",
      "The fault is injected in the sending process, which discards the messages. The network and",
      "its TCP connections are not changed, and the timeouts that follow are real.",
      "",
      "  cut node1 node3",
      "  cut node1 -> node2",
      "  cut client <-> leader",
      "",
      "Related words: disconnect, sever, break, block, unplug, firewall, link."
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
