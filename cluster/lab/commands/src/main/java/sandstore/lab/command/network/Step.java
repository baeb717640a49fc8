package sandstore.lab.command.network;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.syntax.UsageException;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT)
@Allow(
    to = {LESSON, REMOTE},
    options = "--ask")
@Command(
    name = "step",
    headerHeading = "Network",
    description = "Delivers the oldest held message, or the N oldest, one at a time.",
    footer = {
      "After each delivery, the command waits up to a second for the messages that the delivery",
      "causes. For a message of Raft, it shows what the receiver decided, and by which rule.",
      "",
      "  up raft --pace manual",
      "  mkdir /a &",
      "  step",
      "  step 5",
      "  step --ask",
      "",
      "Related words: advance, tick."
    })
public final class Step implements LabCommand {
  /** After a delivery, the next message has this time to be sent. */
  private static final Duration NEXT_MESSAGE_TIMEOUT = Duration.ofSeconds(1);

  @Parameters(
      paramLabel = "N",
      arity = "0..1",
      converter = Quantities.AsCount.class,
      description = "the number of messages (default: 1)")
  private int steps = 1;

  @Option(
      names = "--ask",
      description = "show the receiver's state, and ask you for its decision first")
  private boolean ask;

  @Override
  public void run(CommandContext context) throws InterruptedException {
    if (ask) {
      if (steps != 1) {
        throw new UsageException("--ask takes one message at a time", "step --ask");
      }
      context.propagateFailure(context.run("drill held"));
      return;
    }
    Delivery delivery = new Delivery(context);
    do {
      delivery.deliver(HeldMessageNames.select(context, List.of("first")));
    } while (delivery.count() < steps
        && context.await(v -> !v.heldMessages().held().isEmpty(), NEXT_MESSAGE_TIMEOUT));
    delivery.reply("step");
  }
}
