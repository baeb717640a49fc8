package sandstore.lab.command.network;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.command.shared.RemainingProblems;
import sandstore.lab.health.ClockAdvice;
import sandstore.lab.text.TypographicCharacters;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.lab.view.NodeFault;
import sandstore.lab.view.SafetySetting;
import sandstore.proto.HoldRule;
import sandstore.proto.NodeRule;
import sandstore.proto.RpcHeld;
import sandstore.wire.HoldRules;
import sandstore.wire.Link;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT, faults = Rights.Faults.RULES)
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "heal",
    headerHeading = "Network",
    description = "Removes faults: all of them, those of one link, or those of one node.",
    footer = {
      "The command also delivers the messages that were held on the healed links, the oldest",
      "first. With the argument holds, it removes only the rules that hold messages. Without an",
      "argument, it also switches on every mechanism that unsafe has switched off.",
      "",
      "  heal",
      "  heal node1 <-> node2",
      "  heal node3",
      "  heal client",
      "  heal holds",
      "",
      "Related words: connect, reconnect, fix, unblock, unpartition, merge, network."
    })
public final class Heal implements LinkCommand {
  private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(2);

  @Parameters(
      paramLabel = "LINK",
      arity = "0..*",
      description = "all (the default), A -> B, A <-> B, a node, or holds")
  private List<String> words = List.of("all");

  @Override
  public void run(CommandContext context) throws InterruptedException {
    List<String> named = TypographicCharacters.arrows(words);
    if (named.equals(List.of("holds")) || named.equals(List.of("hold"))) {
      removeHolds(context, rule -> true);
      context.note(
          context.view().clock().isNormal()
              ? "the lab holds no more messages"
              : "no rule holds messages now");
      return;
    }
    boolean all = named.equals(List.of("all"));
    Predicate<Link> links;
    Predicate<NodeId> nodes;
    if (all) {
      links = link -> true;
      nodes = node -> true;
    } else if (Links.hasArrow(named)) {
      Links parsed = Links.parse(context, named);
      Quantities.requireEnd(parsed.rest(), "like this: heal node1 <-> node2");
      links = parsed.all()::contains;
      nodes = node -> false;
    } else {
      List<NodeId> ends = Links.ends(context, named);
      links = link -> ends.contains(link.from()) || ends.contains(link.to());
      nodes = ends::contains;
    }
    Predicate<NodeRule> nodeRules = rule -> nodes.test(new NodeId(rule.getNode()));
    Predicate<HoldRule> holds = rule -> all || isOfLink(rule, links);

    ClusterView view = context.view();
    List<HoldRule> allHolds = view.heldMessages().rules();
    List<NodeRule> allNodes = view.nodeFaults().stream().filter(NodeFault::isFault).toList();
    long holdsHealed = allHolds.stream().filter(holds).count();
    long nodesHealed = allNodes.stream().filter(nodeRules).count();

    List<SafetySetting> off = all ? SafetySetting.off(view) : List.of();
    if (!off.isEmpty() || nodesHealed > 0) {
      UnaryOperator<NodeRule> heal =
          rule -> NodeFault.without(nodeRules.test(rule) ? NodeFault.healed(rule) : rule, off);
      context.faults().changeNodes(rules -> rules.stream().map(heal).toList());
    }
    List<String> text = new ArrayList<>();
    long faults = view.badLinks(rule -> true) + allNodes.size() + allHolds.size();
    if (faults > 0) {
      long healed = view.badLinks(r -> links.test(FaultRules.link(r))) + nodesHealed + holdsHealed;
      String part = healed == faults ? "" : healed + " of ";
      text.add("healed: " + part + English.count(faults, "fault") + " removed");
    }
    off.forEach(setting -> text.add(setting.word() + " is on again"));
    new FaultReply(context, "heal")
        .changeLinks(
            rules -> FaultRules.without(rules, links),
            text.isEmpty() ? "there was no injected fault to heal" : String.join("; ", text));
    if (holdsHealed > 0) {
      removeHolds(context, holds); // last, so that no other fault stops the messages
    }
    RemainingProblems.lines(context.view()).forEach(context::note);
  }

  /** A rule for every link belongs to no single link. */
  private static boolean isOfLink(HoldRule rule, Predicate<Link> links) {
    return !rule.getFrom().isEmpty()
        && links.test(new Link(new NodeId(rule.getFrom()), new NodeId(rule.getTo())));
  }

  /** Removes hold rules, and waits until the messages that they held are released. */
  private static void removeHolds(CommandContext context, Predicate<HoldRule> removed)
      throws InterruptedException {
    int before = context.view().heldMessages().held().size();
    var faults = context.faults();
    Collection<NodeId> updated =
        faults.changeHolds(rules -> rules.stream().filter(removed.negate()).toList());
    if (!context.view().clock().isNormal()) {
      if (before > 0) {
        context.note(
            "the released messages have not arrived yet; "
                + ClockAdvice.reason(context.view().clock()));
      }
      return;
    }
    HoldRules left = HoldRules.of(context.view().heldMessages().rules());
    Predicate<ClusterView> released =
        view ->
            view.heldMessages().held().stream()
                .filter(h -> updated.contains(h.holder()) || !h.holder().isNode())
                .allMatch(h -> isHeldBy(left, h));
    if (!context.cluster().await(released, RELEASE_TIMEOUT)) {
      context.note("some held messages may not have been sent yet; held lists them");
    }
    int count = before - context.view().heldMessages().held().size();
    if (count > 0) {
      context.note(English.count(count, "held message is", "held messages are") + " sent");
    }
  }

  private static boolean isHeldBy(HoldRules rules, Held held) {
    RpcHeld message = held.message();
    Link link = new Link(held.from(), held.to());
    return rules.matches(link, message.getKind(), message.getReply(), message.getDetail());
  }
}
