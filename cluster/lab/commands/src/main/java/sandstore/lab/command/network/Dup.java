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
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.wire.rpc.RpcKinds;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT)
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "dup",
    headerHeading = "Network",
    description = "Duplicates held requests. The copy is also held, and you deliver it separately.",
    footer = {
      "A network may deliver a request twice, the second time much later. The caller does not",
      "wait for the reply to a copy. Replies cannot be duplicated, because the caller reads only",
      "the first reply.",
      "",
      "  dup client.1",
      "  dup node1.3; deliver node1.3; deliver node1.4"
    })
public final class Dup implements LinkCommand {
  @Parameters(
      paramLabel = HeldMessageNames.LABEL,
      arity = "1..*",
      description = "message ids, a message kind, [KIND] A -> B, first or all")
  private List<String> words = List.of();

  @Override
  public void run(CommandContext context) throws InterruptedException {
    List<Held> selected = HeldMessageNames.select(context, words);
    for (Held held : selected) {
      if (held.message().getReply()
          || held.message().getKind().equals(RpcKinds.S3_REQUEST)
          || held.message().getKind().equals("WriteChunk")) {
        throw new UsageException(
            held.id() + (held.message().getReply() ? " is a reply" : " begins a stream"),
            "dup can copy only a request that consists of one message");
      }
    }
    List<Held> copies = context.cluster().heldMessages().copy(selected);
    HeldMessageNames.reply(context, "dup", "also held:", copies);
  }
}
