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

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT, faults = Rights.Faults.RULES)
@Allow(
    to = {LESSON, REMOTE},
    options = "--seed")
@Command(
    name = "slow",
    headerHeading = "Network",
    description = "Delays all messages on a link, without reordering them.",
    footer = {
      "The delay is injected in the sending process, which waits before it sends each message.",
      "The network itself is not slowed down. The word all means the nodes, without the client.",
      "",
      "  slow node1 -> node2 200ms",
      "  slow node1 <-> node2 200ms +-50ms",
      "  slow all,client <-> all 10ms",
      "",
      "Related words: delay, lag, latency, throttle, jitter."
    })
public final class Slow implements LinkCommand {
  @Mixin private LinkArguments words = new LinkArguments();
  @Mixin private SeedOption seed = new SeedOption();

  @Override
  public void checkArguments(List<String> typed) {
    var unused = Quantities.delay(words.rest());
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    Links links = words.links(context);
    Quantities.Delay delay = Quantities.delay(links.rest());
    long chosen = seed.value(context);
    links.change(
        new FaultReply(context, "slow"),
        rule ->
            rule.setSeed(chosen)
                .setDelayMillis(delay.millis())
                .setJitterMillis(delay.jitterMillis()),
        " by " + delay);
  }
}
