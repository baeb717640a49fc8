// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.events;

import com.google.common.base.Joiner;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventSentence;
import sandstore.proto.Event;
import sandstore.wire.NodeId;

/** An event, with the later events that say nearly the same. A list shows them as one line. */
public final class EventGroup {
  private final LabEvent first;
  private final Set<String> reporters = new HashSet<>();
  private final Set<NodeId> peers = new TreeSet<>();
  private int size;

  EventGroup(LabEvent first) {
    this.first = first;
    add(first.event());
  }

  void add(Event event) {
    size++;
    reporters.add(event.getNode());
    String peer =
        event.getPeerSuspected().getPeer()
            + event.getPeerDead().getPeer()
            + event.getPeerAlive().getPeer();
    if (!peer.isEmpty()) {
      peers.add(new NodeId(peer));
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
          EventSentence.of(event) + " (and " + EventSentence.count(size - 1, "more link") + ")";
      default ->
          EventSentence.of(event)
              + (reporters.size() == 1
                  ? " (" + size + " times)"
                  : " (likewise " + EventSentence.count(reporters.size() - 1, "other node") + ")");
    };
  }

  /** With several reporters and several peers, not each reporter means each peer. */
  private String aboutPeers(String verb, String end) {
    String subject =
        reporters.size() == 1
            ? first.event().getNode() + " " + verb + "s "
            : reporters.size() + " nodes " + verb + " ";
    String object = peers.size() > 3 ? peers.size() + " nodes" : Joiner.on(", ").join(peers);
    return subject
        + (reporters.size() > 1 && size < reporters.size() * peers.size() ? "some of " : "")
        + object
        + end;
  }
}
