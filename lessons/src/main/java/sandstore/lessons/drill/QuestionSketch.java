// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.drill;

import com.google.common.collect.Maps;
import com.google.common.primitives.Longs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import sandstore.lab.card.CardSketch;
import sandstore.lab.card.CardSketch.Actor;
import sandstore.lab.card.CardSketch.Exchange;
import sandstore.lab.card.CardSketch.LogStrip;
import sandstore.rules.LogPosition;
import sandstore.rules.PeerState;
import sandstore.rules.RaftReply;
import sandstore.rules.RaftRequest;
import sandstore.rules.RequestKind;
import sandstore.wire.text.English;

/**
 * Turns the state of a node and a message into the picture of a question. It has only what that
 * node can know. Pure.
 *
 * @param description the same in words, as Markdown
 */
record QuestionSketch(PeerState node, String description) {
  private static final int SHOWN_ENTRIES = 10;
  private static final int MAX_STRIPS = 5;

  CardSketch of(RaftRequest request) {
    List<String> facts =
        switch (request.kind()) {
          case PRE_VOTE ->
              List.of(
                  node.heardLeader().isEmpty()
                      ? "hears no leader"
                      : "just heard leader " + node.heardLeader());
          case VOTE ->
              List.of(
                  node.votedFor().isEmpty()
                      ? "no vote in this term"
                      : "voted for " + node.votedFor());
          default -> List.of();
        };
    LogPosition position = request.position();
    List<LogStrip> strips =
        switch (request.kind()) {
          case VOTE, PRE_VOTE -> List.of(entry(request.sender() + "'s last entry", position));
          case SNAPSHOT -> List.of(entry("end of the snapshot", position));
          case TIMEOUT_NOW -> List.of();
          case APPEND, HEARTBEAT ->
              List.of(entry("previous entry", position), entries("new in the message", request));
        };
    // A pre-vote names a term that its sender has not begun.
    Actor sender =
        request.kind() == RequestKind.PRE_VOTE
            ? new Actor(request.sender(), "", 0, List.of())
            : new Actor(
                request.sender(),
                request.kind() == RequestKind.VOTE ? "candidate" : "leader",
                request.term(),
                List.of());
    return sketch(facts, sender, List.of(exchange(true, request)), strips);
  }

  /** The set has the voters that said yes before. */
  CardSketch ofVote(RaftReply reply, Set<String> counted) {
    return ofReply(reply, "yes so far: " + names(counted), List.of());
  }

  /** The map has the last entry that each other voter has confirmed before. */
  CardSketch ofEntries(RaftReply reply, Map<String, Long> matches) {
    List<LogStrip> strips = new ArrayList<>();
    matches.values().stream()
        .distinct()
        .sorted(Comparator.reverseOrder())
        .forEach(match ->
            strips.add(
                ownLog(
                    names(Maps.filterValues(matches, match::equals).keySet()) + " confirmed",
                    match)));
    strips.add(entries("sent to " + reply.sender(), reply.request()));
    return ofReply(reply, "commit index " + node.commitIndex(), strips);
  }

  private CardSketch ofReply(RaftReply reply, String fact, List<LogStrip> strips) {
    String answer =
        reply.isError() ? "an error" : (reply.accepted() ? "yes" : "no") + ", term " + reply.term();
    return sketch(
        List.of("one of " + node.voters().size() + " voters", fact),
        new Actor(reply.sender(), "", reply.term(), List.of()),
        List.of(exchange(false, reply.request()), new Exchange(true, answer, "")),
        strips);
  }

  /**
   * The ruler ends near the end of the node's log. Entries that are far from there are named only
   * on the arrow.
   */
  private CardSketch sketch(
      List<String> facts, Actor other, List<Exchange> messages, List<LogStrip> strips) {
    long end = node.log().lastIndex();
    long last =
        Math.min(
            end + SHOWN_ENTRIES / 2,
            strips.stream()
                .mapToLong(strip -> strip.first() + strip.terms().size() - 1)
                .reduce(end, Math::max));
    List<LogStrip> logs =
        Stream.concat(
                Stream.of(cut(ownLog(end == 0 ? "your log is empty" : "your log", end), last)),
                strips.stream()
                    .map(strip -> cut(strip, last))
                    .filter(strip -> !strip.terms().isEmpty()))
            .limit(MAX_STRIPS)
            .toList();
    return new CardSketch(
        new Actor(node.name(), node.role().name().toLowerCase(Locale.ROOT), node.term(), facts),
        other,
        messages,
        logs,
        description);
  }

  private static LogStrip cut(LogStrip strip, long last) {
    long first = Longs.max(1, strip.first(), last - SHOWN_ENTRIES + 1);
    return new LogStrip(
        strip.label(),
        first,
        strip.terms().stream()
            .skip(first - strip.first())
            .limit(Math.max(0, last - first + 1))
            .toList(),
        strip.committed());
  }

  private LogStrip ownLog(String label, long last) {
    long first = Math.max(1, last - SHOWN_ENTRIES + 1);
    return new LogStrip(
        label,
        first,
        LongStream.rangeClosed(first, last).map(node.log()::termAt).boxed().toList(),
        node.commitIndex());
  }

  private static LogStrip entry(String label, LogPosition position) {
    return new LogStrip(label, position.index(), List.of(position.term()), 0);
  }

  private static LogStrip entries(String label, RaftRequest request) {
    return new LogStrip(label, request.position().index() + 1, request.entryTerms(), 0);
  }

  private static Exchange exchange(boolean incoming, RaftRequest request) {
    String position =
        "entry " + request.position().index() + " (t" + request.position().term() + ")";
    String detail =
        switch (request.kind()) {
          case VOTE, PRE_VOTE -> incoming ? "its log ends at " + position : "";
          case SNAPSHOT -> "up to " + position;
          case TIMEOUT_NOW -> "";
          case APPEND, HEARTBEAT ->
              English.count(request.entryTerms().size(), "entry") + " after " + position;
        };
    return new Exchange(incoming, request.kind().rpc() + ", term " + request.term(), detail);
  }

  /** Such as {@code node1, 3, 4}. */
  private static String names(Set<String> nodes) {
    return String.join(", ", new TreeSet<>(nodes)).replace(", node", ", ");
  }
}
