package sandstore.lab.command.network;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.Quantities;
import sandstore.wire.LinkEffects;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT, faults = Rights.Faults.RULES)
@Allow(
    to = {LESSON, REMOTE},
    options = "--seed")
@Command(
    name = "lose",
    headerHeading = "Network",
    description = "Drops a percentage of the messages on a link, at random.",
    footer = {
      "The fault is injected in the sending process, which discards whole messages, not TCP",
      "packets. So TCP does not retransmit them, and one lost message stalls a streaming call.",
      "",
      "  lose node1 -> node2 20%",
      "",
      "Related words: flaky, lossy, loss, packet, unreliable."
    })
public final class Lose implements LinkCommand {
  @Mixin private LinkArguments words = new LinkArguments();
  @Mixin private SeedOption seed = new SeedOption();

  @Override
  public void checkArguments(List<String> typed) {
    var unused = Quantities.percent(words.rest());
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    Links links = words.links(context);
    double part = Quantities.percent(links.rest());
    String share = ", " + LinkEffects.percent(part);
    long chosen = seed.value(context);
    links.change(
        new FaultReply(context, "lose"), rule -> rule.setSeed(chosen).setLoss(part), share);
  }
}
