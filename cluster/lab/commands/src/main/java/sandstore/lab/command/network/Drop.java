package sandstore.lab.command.network;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.view.HeldMessagesView.Held;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT)
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "drop",
    headerHeading = "Network",
    description = "Drops held messages: they never arrive, and no process gets an error.",
    footer = {
      "The caller waits until its timeout expires. If you drop only the reply, the operation has",
      "happened, but the caller cannot know that.",
      "",
      "  drop node1.3",
      "  drop first",
      "  drop reply",
      "  drop node1 -> node2",
      "  hold reply CommitFile leader -> client; put --text x /x &; drop CommitFile"
    })
public final class Drop implements LinkCommand {
  @Parameters(
      paramLabel = HeldMessageNames.LABEL,
      arity = "1..*",
      description = "message ids, a message kind, [KIND] A -> B, reply, request, first or all")
  private List<String> words = List.of();

  @Override
  public void run(CommandContext context) throws InterruptedException {
    List<Held> selected = HeldMessageNames.select(context, words);
    List<Held> dropped = context.cluster().heldMessages().drop(selected);
    HeldMessageNames.reply(context, "drop", "dropped", dropped);
  }
}
