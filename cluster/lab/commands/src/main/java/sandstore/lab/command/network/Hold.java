package sandstore.lab.command.network;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.eventtext.HeldMessageSentences;
import sandstore.proto.HoldRule;
import sandstore.wire.NodeId;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT, faults = Rights.Faults.RULES)
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "hold",
    headerHeading = "Network",
    description = "Holds messages until you deliver or drop them.",
    footer = {
      "The sending process queues a matching message until you use deliver, drop or heal. While a",
      "message is held, the caller's timeout is paused. A rule holds requests (from caller to",
      "callee); with the word reply, it holds replies (from callee to caller) instead. Without a",
      "link, the rule applies to every link. The kind raft stands for all Raft messages except",
      "heartbeats.",
      "",
      "A where clause compares a field of the message: index (of a log entry in it), term,",
      "entries (their number) or committed. Only Raft messages and a primary's Replicate have",
      "these fields.",
      "A process holds at most 1,000 messages, and sends further ones immediately. Calls that",
      "began before the rule was set are not held.",
      "",
      "  hold AppendEntries node1 -> node2",
      "  hold AppendEntries leader -> followers where index >= 7",
      "  hold Replicate node1 -> node2 where entries >= 1",
      "  hold RequestVote,PreVote node3 <-> node4",
      "  hold CommitFile client -> leader",
      "  hold reply CommitFile leader -> client",
      "  hold raft",
      "  held; deliver first; heal",
      "",
      "Related words: intercept, capture."
    })
public final class Hold implements LinkCommand {
  @Parameters(
      paramLabel = "MESSAGES",
      arity = "1..*",
      description = "[reply] KIND[,KIND] [A -> B] [where index >= 7]")
  private List<String> words = List.of();

  @Override
  public void run(CommandContext context) throws InterruptedException {
    List<HoldRule> rules = HoldParser.parse(words).rules(context);
    Collection<NodeId> updated = context.faults().changeHolds(existing -> withNew(existing, rules));
    new FaultReply(context, "hold")
        .send(updated, "held from now on: " + String.join("; ", HeldMessageSentences.rules(rules)));
  }

  /** A new rule replaces the one for the same kind and link. */
  private static Set<HoldRule> withNew(Collection<HoldRule> existing, List<HoldRule> rules) {
    Set<HoldRule> all = new LinkedHashSet<>(existing);
    all.removeIf(old -> rules.stream().anyMatch(r -> kindAndLink(r).equals(kindAndLink(old))));
    all.addAll(rules);
    return all;
  }

  private static HoldRule kindAndLink(HoldRule rule) {
    return rule.toBuilder().clearWhere().build();
  }
}
