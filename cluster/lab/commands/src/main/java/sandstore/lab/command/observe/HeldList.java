package sandstore.lab.command.observe;

import static sandstore.lab.Allow.Caller.ALL;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.network.HeldMessageFields;
import sandstore.lab.command.network.HeldMessageNames;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.ClockSentences;
import sandstore.lab.eventtext.HeldMessageSentences;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.view.HeldMessagesView;
import sandstore.lab.view.HeldMessagesView.Held;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.OBSERVES)
@Allow(to = ALL)
@Command(
    name = "held",
    headerHeading = "Looking",
    description = "Shows held messages, the oldest first, and the rules that hold messages.",
    footer = {
      "The id node1.3 means the third message that node1 has held. A request is held by the",
      "caller, and a reply by the callee.",
      "",
      "  held",
      "  held --json"
    })
public final class HeldList implements LabCommand {

  /**
   * @param rules which messages are being held
   */
  @ResultKind("held")
  record Waiting(List<HeldMessageFields> held, List<String> rules) {}

  @Override
  public void run(CommandContext context) {
    HeldMessagesView view = context.cluster().view().heldMessages();
    List<String> rules = HeldMessageSentences.rules(view.rules());
    List<String> text = new ArrayList<>();
    view.held().forEach(h -> text.add(HeldMessageNames.line(h) + age(context, h)));
    if (view.held().isEmpty()) {
      text.add("no message is held");
    }
    text.add(
        rules.isEmpty()
            ? Style.DIM.of(
                context.view().clock().isNormal()
                    ? "there is no rule; hold adds one"
                    : "messages wait because " + ClockSentences.state(context.view().clock()))
            : Style.WARN.of("held from now on: ") + String.join("; ", rules));
    context.result(
        new Waiting(view.held().stream().map(HeldMessageFields::of).toList(), rules), text);
  }

  private static String age(CommandContext context, Held held) {
    Optional<LabEvent> event = context.events().event(held.order());
    if (event.isEmpty()) {
      return "";
    }
    double seconds = (System.currentTimeMillis() - event.get().event().getAtMillis()) / 1e3;
    return Style.DIM.of(String.format(Locale.ROOT, "  for %.1f s, e%d", seconds, held.order()));
  }
}
