// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.HeldMessageSentences;
import sandstore.proto.Event;
import sandstore.proto.HoldRule;
import sandstore.proto.LinkRule;
import sandstore.shell.view.draw.Sign;
import sandstore.shell.view.sequence.SequenceRow.Kind;
import sandstore.wire.LinkEffects;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

/**
 * The rows for faults of links, and for holds. One command sets a rule for each direction of each
 * link, and they share a row. Not thread-safe.
 */
final class NetworkNotes {
  private static final long SAME_COMMAND_NANOS = 100_000_000;
  private static final int MAX_NAMED_LINKS = 4;

  private final RowStore store;
  private List<LabEvent> command = new ArrayList<>();
  private long cutAt = Hop.UNKNOWN;

  NetworkNotes(RowStore store) {
    this.store = store;
  }

  /** When the newest command that has cut a link began. */
  long cutAt() {
    return cutAt;
  }

  void add(LabEvent at) {
    Event event = at.event();
    if (event.getFaultSet().hasHoldRule() || event.getFaultCleared().hasHoldRule()) {
      HoldRule rule =
          event.hasFaultSet()
              ? event.getFaultSet().getHoldRule()
              : event.getFaultCleared().getHoldRule();
      String verb = event.hasFaultSet() ? "hold " : "no longer hold ";
      store.put(at, () -> List.of(row(at, verb + HeldMessageSentences.rule(rule))));
    } else if (event.getFaultSet().hasRule() || event.getFaultCleared().hasRule()) {
      if (command.isEmpty()
          || !effect(command.get(0)).equals(effect(at))
          || Hop.time(at) - Hop.time(command.get(command.size() - 1)) > SAME_COMMAND_NANOS) {
        command = new ArrayList<>();
      }
      List<LabEvent> rules = command;
      rules.add(at);
      if (event.hasFaultSet() && LinkEffects.blocks(rule(at))) {
        cutAt = Hop.time(rules.get(0));
      }
      store.put(rules.get(0), () -> List.of(row(rules.get(0), effect(at) + ": " + links(rules))));
    }
  }

  private static LinkRule rule(LabEvent at) {
    return at.event().hasFaultSet()
        ? at.event().getFaultSet().getRule()
        : at.event().getFaultCleared().getRule();
  }

  private static String effect(LabEvent at) {
    return at.event().hasFaultSet() ? LinkEffects.shortWords(rule(at)) : "healed";
  }

  private static String links(List<LabEvent> events) {
    Set<String> directions = new TreeSet<>();
    events.forEach(at -> directions.add(rule(at).getFrom() + " → " + rule(at).getTo()));
    Set<String> links = new TreeSet<>();
    for (LabEvent at : events) {
      NodeId from = new NodeId(rule(at).getFrom());
      NodeId to = new NodeId(rule(at).getTo());
      links.add(
          !directions.contains(to + " → " + from)
              ? from + " → " + to
              : from.compareTo(to) < 0 ? from + " ↔ " + to : to + " ↔ " + from);
    }
    return links.size() > MAX_NAMED_LINKS
        ? English.count(links.size(), "link")
        : String.join(", ", links);
  }

  private static SequenceRow row(LabEvent at, String words) {
    Sign sign = at.event().hasFaultSet() ? Sign.FAULT : Sign.HEALED;
    Hop hop = Hop.note(at, NodeId.LAB.name(), "", sign.ink()).explained(words);
    return SequenceRow.of(Kind.CLUSTER, sign.before(words), Hop.time(at), hop);
  }
}
