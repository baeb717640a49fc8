package sandstore.lab.explain;

import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.Decisions;
import sandstore.lab.health.Problem;
import sandstore.lab.health.Problems;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.LinkRule;
import sandstore.wire.LinkEffects;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

/**
 * Searches a timeline, and collects the events that an answer cites. It ignores events that arrive
 * after its creation.
 */
final class EventStory {
  private final EventTimeline timeline;
  private final long last;
  private final ClusterView view;
  private final List<LabEvent> retained;
  private final TreeMap<Long, Explanation.Citation> chain = new TreeMap<>();
  private final Set<Long> relevant = new HashSet<>();
  private @Nullable List<LabEvent> wipes;

  EventStory(EventTimeline timeline) {
    this.timeline = timeline;
    this.last = timeline.last();
    this.view = timeline.viewAt(last);
    this.retained = timeline.retained();
  }

  /** The view after the last event. */
  ClusterView view() {
    return view;
  }

  /** The problems after the last event, worst first. */
  List<Problem> problems() {
    return Problems.of(timeline);
  }

  /** The messages of one kind that are held after the last event, oldest first. */
  Stream<Held> held(String kind) {
    return view.heldMessages().held().stream().filter(h -> h.message().getKind().equals(kind));
  }

  /** Restricts a test to the events that one node reported. */
  static Predicate<Event> by(NodeId node, Predicate<Event> which) {
    return e -> e.getNode().equals(node.name()) && which.test(e);
  }

  Optional<LabEvent> newest(Predicate<Event> which) {
    return newestIn(1, last, which);
  }

  Optional<LabEvent> newestBefore(LabEvent end, Predicate<Event> which) {
    return newestIn(1, end.order() - 1, which);
  }

  /** Both ends of the range are included. */
  Optional<LabEvent> newestIn(long from, long to, Predicate<Event> which) {
    long oldest = Math.max(from, timeline.first());
    return matching(LongStream.iterate(to, n -> n >= oldest, n -> n - 1), which)
        .findFirst()
        .or(() ->
            Lists.reverse(retained).stream()
                .filter(e -> from <= e.order() && e.order() <= to && which.test(e.event()))
                .findFirst());
  }

  Optional<LabEvent> firstAfter(LabEvent begin, Predicate<Event> which) {
    return oldestFirst(which).filter(e -> e.order() > begin.order()).findFirst();
  }

  /** The first wipe that deleted the chunks of a node after an event. */
  Optional<LabEvent> wipeAfter(String node, LabEvent copy) {
    if (wipes == null) {
      wipes = all(e -> e.hasNodeWiped() && !e.getNodeWiped().getKeptChunks());
    }
    return wipes.stream()
        .filter(wipe ->
            wipe.order() > copy.order() && wipe.event().getNodeWiped().getNode().equals(node))
        .findFirst();
  }

  /** Oldest first. */
  List<LabEvent> all(Predicate<Event> which) {
    return oldestFirst(which).toList();
  }

  /** Whether the lab may have dropped an event of one of these kinds. */
  boolean hasDropped(Event.KindCase... kinds) {
    return hasDroppedAfter(0, kinds);
  }

  /** Like {@link #hasDropped}, for the events after this order. */
  boolean hasDroppedAfter(long order, Event.KindCase... kinds) {
    return Arrays.stream(kinds).anyMatch(kind -> timeline.droppedUpTo(kind) > order);
  }

  /** Whether the lab still has the state after the last event. If not, {@link #view} is empty. */
  boolean hasView() {
    return timeline.first() == 1 || view.order() > 0;
  }

  private Stream<LabEvent> oldestFirst(Predicate<Event> which) {
    return Stream.concat(
        retained.stream().filter(e -> which.test(e.event())),
        matching(LongStream.rangeClosed(timeline.first(), last), which));
  }

  private Stream<LabEvent> matching(LongStream ids, Predicate<Event> which) {
    Stream<LabEvent> kept = ids.mapToObj(timeline::event).flatMap(Optional::stream);
    return kept.filter(e -> which.test(e.event()));
  }

  /** Adds the event to the chain of the answer. */
  void cite(LabEvent event) {
    chain.putIfAbsent(event.order(), new Explanation.Citation(event));
  }

  /** Cites the event with other words than its usual sentence. */
  void cite(LabEvent event, String says) {
    chain.put(event.order(), new Explanation.Citation(event, says));
  }

  /** Cites the first of these events. The answer says how many it leaves out. */
  void citeSome(Stream<LabEvent> events, int limit) {
    citeSome(events, limit, this::cite);
  }

  void citeSome(Stream<LabEvent> events, int limit, Consumer<LabEvent> cite) {
    List<LabEvent> all = events.toList();
    all.forEach(event -> relevant.add(event.order()));
    all.stream().limit(limit).forEach(cite);
  }

  /** Cites the event that reported the held message, if the timeline still has it. */
  void citeHeld(Held message) {
    newestIn(message.order(), message.order(), e -> true).ifPresent(this::cite);
  }

  /** Cites and returns the newest matching event. */
  Optional<LabEvent> citeNewest(Predicate<Event> which) {
    Optional<LabEvent> event = newest(which);
    event.ifPresent(this::cite);
    return event;
  }

  /**
   * A vote can reach the lab after the win that it caused. So the chain follows the monotonic
   * clock, which all processes of a machine share.
   */
  Explanation answer(String says) {
    Comparator<Explanation.Citation> byTime =
        Comparator.comparingLong(citation -> citation.event().event().getNanos());
    int omitted = Sets.difference(relevant, chain.keySet()).size();
    return new Explanation(
        says,
        chain.values().stream().sorted(byTime).toList(),
        omitted == 0
            ? List.of()
            : List.of(
                "not listed below: "
                    + English.count(omitted, "more event")
                    + "; \"events --all\" shows all"));
  }

  /**
   * Explains why {@code from} cannot reach the node, and cites the cause.
   *
   * @return a clause such as {@code has ended}; empty if the node is reachable
   */
  String whyUnreachable(NodeId node, NodeId from) {
    NodeView known = view.nodes().get(node);
    if (known == null) {
      return citeNewest(e -> e.getNodeLeft().getNode().equals(node.name())).isPresent()
          ? "has left the cluster"
          : "is not known";
    }
    if (known.wiped()) {
      return citing(e -> e.getNodeWiped().getNode().equals(node.name()), "was wiped");
    }
    return switch (known.process()) {
      case EXITED -> citing(e -> e.getNodeExited().getNode().equals(node.name()), "has ended");
      case PAUSED -> citing(e -> e.getNodePaused().getNode().equals(node.name()), "is paused");
      case UNREACHABLE ->
          citing(
              e -> e.getNodeReachability().getNode().equals(node.name()),
              "does not answer the lab");
      case QUARANTINED -> citing(by(node, Event::hasQuarantined), "is quarantined");
      default -> link(from, node);
    };
  }

  private String link(NodeId a, NodeId b) {
    for (LinkRule rule : view.faults()) {
      boolean there = rule.getFrom().equals(a.name()) && rule.getTo().equals(b.name());
      boolean back = rule.getFrom().equals(b.name()) && rule.getTo().equals(a.name());
      if ((there || back) && LinkEffects.blocks(rule)) {
        return citing(e -> e.getFaultSet().getRule().equals(rule), "is cut off from " + a);
      }
    }
    return "";
  }

  private String citing(Predicate<Event> cause, String clause) {
    citeNewest(cause);
    return clause;
  }

  /** The view just before an event; empty of nodes if the lab has dropped it. */
  ClusterView viewBefore(LabEvent event) {
    return timeline.viewAt(event.order() - 1);
  }

  /** Cites the latest refusals of pre-votes for the candidates that pass the test. */
  void citeRefusedPreVotes(Predicate<String> candidate) {
    Decisions.refusedPreVotes(oldestFirst(e -> e.hasElectionStarted() || e.hasRuleApplied()))
        .stream()
        .filter(at -> candidate.test(at.event().getRuleApplied().getPeer()))
        .forEach(this::cite);
  }
}
