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
    name = "duplicate",
    headerHeading = "Network",
    description = "Delivers a percentage of the requests on a link twice.",
    footer = {
      "The store must apply a duplicated request only once.",
      "The fault is injected in the sending process, which sends the request a second time and",
      "ignores the second reply.",
      "",
      "  duplicate client -> leader 50%"
    })
public final class Duplicate implements LinkCommand {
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
    if (links.links().stream().allMatch(FaultRules::isHttp)) {
      context.note("this has no effect: HTTP never delivers a request twice");
    }
    String share = ", " + LinkEffects.percent(part);
    long chosen = seed.value(context);
    links.change(
        new FaultReply(context, "duplicate"),
        rule -> rule.setSeed(chosen).setDuplicate(part),
        share);
  }
}
