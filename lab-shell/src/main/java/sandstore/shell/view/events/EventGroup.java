// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.events;

import com.google.common.collect.ImmutableSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventSentence;
import sandstore.proto.Event;
import sandstore.proto.LinkRule;
import sandstore.shell.view.NodeNames;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

/** An event, with the later events that say nearly the same. A list shows them as one line. */
public final class EventGroup {
  private final LabEvent first;
  private final Set<String> reporters = new HashSet<>();
  private final Map<NodeId, Set<NodeId>> peersByReporter = new TreeMap<>();

  /** A link counts once for both directions, as in the reply of {@code heal}. */
  private final Set<Set<String>> links = new HashSet<>();

  private int size;

  EventGroup(LabEvent first) {
    this.first = first;
    add(first.event());
  }

  void add(Event event) {
    size++;
    reporters.add(event.getNode());
    LinkRule rule =
        event.hasFaultSet() ? event.getFaultSet().getRule() : event.getFaultCleared().getRule();
    links.add(ImmutableSet.of(rule.getFrom(), rule.getTo()));
    String peer =
        event.getPeerSuspected().getPeer()
            + event.getPeerDead().getPeer()
            + event.getPeerAlive().getPeer();
    if (!peer.isEmpty()) {
      peersByReporter
          .computeIfAbsent(new NodeId(event.getNode()), node -> new TreeSet<>())
          .add(new NodeId(peer));
    }
  }

  public LabEvent first() {
    return first;
  }

  int size() {
    return size;
  }

  String sentence() {
    Event event = first.event();
    if (size == 1) {
      return EventSentence.of(event);
    }
    return switch (event.getKindCase()) {
      case PEER_SUSPECTED -> aboutPeers("suspect", "");
      case PEER_DEAD -> aboutPeers("consider", " dead");
      case PEER_ALIVE ->
          aboutPeers("hear", event.getPeerAlive().getAgain() ? " again" : " for the first time");
      case FAULT_SET, FAULT_CLEARED ->
          EventSentence.of(event)
              + (links.size() == 1
                  ? " (in both directions)"
                  : " (and " + English.count(links.size() - 1, "more link") + ")");
      default ->
          EventSentence.of(event)
              + (reporters.size() == 1
                  ? " (" + size + " times)"
                  : " (likewise "
                      + NodeNames.of(
                          reporters.stream()
                              .filter(node -> !node.equals(event.getNode()))
                              .map(NodeId::new)
                              .toList())
                      + ")");
    };
  }

  /** Nodes that report the same peers share one clause. */
  private String aboutPeers(String verb, String end) {
    Map<Set<NodeId>, List<NodeId>> alike = new LinkedHashMap<>();
    peersByReporter.forEach(
        (node, peers) -> alike.computeIfAbsent(peers, unused -> new ArrayList<>()).add(node));
    StringJoiner clauses = new StringJoiner("; ");
    alike.forEach((peers, nodes) ->
        clauses.add(
            NodeNames.of(nodes)
                + " "
                + verb
                + (nodes.size() == 1 ? "s " : " ")
                + NodeNames.of(peers)
                + end));
    return clauses.toString();
  }
}
