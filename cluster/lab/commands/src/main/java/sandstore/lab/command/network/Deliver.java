package sandstore.lab.command.network;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ExpectationFailedException;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.script.ConditionOptions;
import sandstore.lab.condition.Condition;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView.Held;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT)
@Allow(
    to = {LESSON, REMOTE},
    options = "--until")
@Command(
    name = "deliver",
    headerHeading = "Network",
    description = "Sends held messages, in the order in which you name them.",
    footer = {
      "The faults of the link apply to a delivered message. The caller's timeout, which was",
      "paused while the message was held, runs from now on.",
      "",
      "  deliver",
      "  deliver node1.3",
      "  deliver node1.4,node1.3",
      "  deliver RequestVote",
      "  deliver node1 -> node2",
      "  deliver AppendEntries node1 -> node2,node3",
      "  deliver all",
      "  deliver node1 -> node2 --until \"node('node2').lastIndex >= 7\""
    })
public final class Deliver implements LinkCommand {
  private static final Duration NEXT_MESSAGE_TIMEOUT = Duration.ofSeconds(30);

  /** After a delivery, the condition has this time to become true. */
  private static final Duration EFFECT_TIMEOUT = Duration.ofMillis(500);

  @Parameters(
      paramLabel = HeldMessageNames.LABEL,
      arity = "0..*",
      description = "message ids, a message kind, [KIND] A -> B, first (the default) or all")
  private List<String> words = List.of("first");

  @Option(
      names = "--until",
      paramLabel = "CONDITION",
      description = "deliver messages one at a time until this condition is true")
  private @Nullable String until;

  @Override
  public void run(CommandContext context) throws InterruptedException {
    Delivery delivery = new Delivery(context);
    if (until == null) {
      delivery.deliver(HeldMessageNames.select(context, words));
    } else {
      deliverUntil(context, until, delivery);
    }
    delivery.reply("deliver");
  }

  private void deliverUntil(CommandContext context, String condition, Delivery delivery)
      throws InterruptedException {
    Condition compiled = ConditionOptions.compiled(condition);
    Predicate<ClusterView> met =
        view -> ConditionOptions.evaluate(context, compiled, view).isTrue();

    while (!met.test(context.view())) {
      if (!context.await(view -> met.test(view) || isHeld(context), NEXT_MESSAGE_TIMEOUT)) {
        throw new ExpectationFailedException(
            "no held message is left, and this is not true: %s; saw %s"
                .formatted(
                    condition, ConditionOptions.evaluate(context, compiled, context.view()).saw()));
      }
      if (!context.await(met, EFFECT_TIMEOUT) && isHeld(context)) {
        List<Held> next = HeldMessageNames.select(context, words).subList(0, 1);
        delivery.deliver(next);
      }
    }
  }

  private boolean isHeld(CommandContext context) {
    try {
      return !HeldMessageNames.select(context, words).isEmpty();
    } catch (UsageException e) {
      return false; // no such message yet
    }
  }
}
