package sandstore.lab.command.network;

import com.google.auto.service.AutoService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.view.HeldMessagesView.Held;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ACTING_KEY, effect = Rights.Effect.FAULT)
@Command(
    name = "step",
    headerHeading = "Network",
    description = "Delivers the oldest held message, or the N oldest, one at a time.",
    footer = {
      "After each delivery, the command waits up to a second for the messages that the delivery",
      "causes.",
      "",
      "  up raft --pace manual",
      "  mkdir /a &",
      "  step",
      "  step 5"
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

  @Override
  public void run(CommandContext context) throws InterruptedException {
    Cluster cluster = context.cluster();
    List<Held> delivered = new ArrayList<>();
    do {
      List<Held> oldest = HeldMessageNames.select(context, List.of("first"));
      delivered.addAll(HeldMessageNames.deliverStep(context, oldest));
    } while (delivered.size() < steps
        && cluster.await(v -> !v.heldMessages().held().isEmpty(), NEXT_MESSAGE_TIMEOUT));
    HeldMessageNames.reply(context, "step", "delivered", delivered);
  }
}
