// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.explain;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.ReplicaSentences;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.Style;
import sandstore.lab.view.RingState;
import sandstore.leaderless.Siblings;
import sandstore.leaderless.ValueLimits;
import sandstore.leaderless.VersionText;
import sandstore.proto.Dot;
import sandstore.proto.Event;
import sandstore.proto.KeyVersions;
import sandstore.proto.QuorumCounted;
import sandstore.proto.QuorumSettings;
import sandstore.proto.ValueVersion;
import sandstore.proto.VersionsStored;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

/** What has happened to one key of a leaderless cluster, from the events that the lab still has. */
final class KeyStory {
  private static final int MAX_READS = 4;
  private static final int MAX_NAMED = 5;

  private final EventStory story;
  private final RingState state;
  private final String key;
  private final List<LabEvent> changes;
  private final List<LabEvent> requests;
  private final Map<Dot, LabEvent> creations = new LinkedHashMap<>();
  private final Map<NodeId, KeyVersions> replicas = new LinkedHashMap<>();
  private final List<String> details = new ArrayList<>();

  KeyStory(EventStory story, String key) {
    this.story = story;
    this.key = key;
    state = new RingState(story.view());
    changes = byTime(e -> e.getVersionsStored().getState().getKey().equals(key));
    requests =
        byTime(e ->
            e.getQuorumCounted().getKey().equals(key)
                && e.getQuorumCounted().getOutcome() != QuorumCounted.Outcome.WAITING);
    changes.stream()
        .filter(e -> stored(e).hasCreated())
        .forEach(e -> creations.put(stored(e).getCreated().getDot(), e));
    for (NodeId node : state.ring().replicas(key)) {
      state
          .versions(node, key)
          .or(() -> lastStored(node))
          .ifPresent(own -> replicas.put(node, own));
    }
  }

  private List<LabEvent> byTime(Predicate<Event> which) {
    return story.all(which).stream().sorted(Comparator.comparingLong(KeyStory::nanos)).toList();
  }

  private static long nanos(LabEvent event) {
    return event.event().getNanos();
  }

  private static VersionsStored stored(LabEvent event) {
    return event.event().getVersionsStored();
  }

  private static QuorumCounted counted(LabEvent event) {
    return event.event().getQuorumCounted();
  }

  private Optional<KeyVersions> lastStored(NodeId node) {
    return changes.reversed().stream()
        .filter(e ->
            e.event().getNode().equals(node.name()) && stored(e).getState().getHintFor().isEmpty())
        .findFirst()
        .filter(e -> story.wipeAfter(node.name(), e).isEmpty())
        .map(e -> stored(e).getState());
  }

  Explanation explain() {
    Siblings rule = new Siblings(state.settings().getConflicts());
    KeyVersions newest =
        replicas.values().stream().reduce(rule::merge).orElse(KeyVersions.getDefaultInstance());
    lostWrites();
    returnedValues(newest);
    siblings(newest);
    reads();
    newest.getVersionsList().stream().limit(MAX_NAMED).forEach(this::origin);
    for (NodeId node : state.ring().replicas(key)) {
      KeyVersions own = replicas.get(node);
      if (own == null) {
        details.add(
            "the lab has not observed this key on " + node + "; ring " + key + " asks the nodes");
      } else if (Siblings.hash(own) != Siblings.hash(newest)) {
        details.add(
            node
                + " is behind: it has "
                + VersionText.versions(own.getVersionsList())
                + hintsFor(node));
      }
    }
    if (story.hasDropped(Event.KindCase.VERSIONS_STORED)) {
      details.add("the lab has dropped older events, so earlier writes may be missing here");
    }
    String has =
        replicas.isEmpty()
            ? " belongs to "
            : (Siblings.conflict(newest) ? " has the siblings " : " has ")
                + VersionText.versions(newest.getVersionsList())
                + "; its replicas are ";
    return story
        .answer(Style.sanitize(key + has + English.and(state.ring().replicas(key))))
        .withDetails(details.stream().map(Style::sanitize).toList());
  }

  private String hintsFor(NodeId replica) {
    List<NodeId> holders =
        story
            .view()
            .nodeIds(node ->
                state.hints(node.id(), key).stream()
                    .anyMatch(hint -> hint.getHintFor().equals(replica.name())));
    return holders.isEmpty() ? "" : "; a hint waits on " + English.and(holders);
  }

  /** The end of the write that created a version, if it was reported. */
  private Optional<LabEvent> outcome(ValueVersion version) {
    return requests.stream()
        .filter(e -> counted(e).getCreated().getDot().equals(version.getDot()))
        .findFirst();
  }

  private Optional<LabEvent> acknowledgement(ValueVersion version) {
    return outcome(version).filter(e -> counted(e).getOutcome() == QuorumCounted.Outcome.ENOUGH);
  }

  private void origin(ValueVersion version) {
    outcome(version)
        .or(() -> Optional.ofNullable(creations.get(version.getDot())))
        .ifPresent(story::cite);
    if (outcome(version).isPresent() && acknowledgement(version).isEmpty()) {
      details.add(
          "the write "
              + VersionText.version(version)
              + " missed W, but no node undoes a write, so it can spread");
    }
  }

  /** Last-write-wins loses a write that was made after the one that it keeps. */
  private void lostWrites() {
    Set<Dot> named = new HashSet<>();
    for (LabEvent change : changes.reversed()) {
      VersionsStored event = stored(change);
      if (state.settings().getConflicts() != QuorumSettings.Conflicts.LWW
          || event.getState().getVersionsCount() == 0) {
        continue;
      }
      ValueVersion winner = event.getState().getVersions(0);
      LabEvent won = creations.get(winner.getDot());
      for (ValueVersion loser :
          Iterables.concat(event.getReplacedList(), List.of(event.getCreated()))) {
        LabEvent made = creations.get(loser.getDot());
        if (won != null
            && made != null
            && nanos(made) > nanos(won)
            && named.size() < MAX_NAMED
            && named.add(loser.getDot())) {
          story.cite(change);
          outcome(loser).ifPresent(story::cite);
          details.add(
              "the %swrite %s is lost: it came later than %s, but %s stamped it %s, and %s had stamped the other %s"
                  .formatted(
                      acknowledgement(loser).isPresent() ? "acknowledged " : "",
                      VersionText.version(loser),
                      VersionText.value(winner),
                      made.event().getNode(),
                      VersionText.time(loser),
                      won.event().getNode(),
                      VersionText.time(winner)));
        }
      }
    }
    overwritten();
  }

  /** Without a context, the store cannot know whether a client had seen what it overwrites. */
  private void overwritten() {
    if (state.settings().getConflicts() == QuorumSettings.Conflicts.LWW
        && details.isEmpty()
        && creations.size() > 1) {
      details.add(
          "last-write-wins has kept the latest timestamp of "
              + creations.size()
              + " writes, whether or not its client had read the others");
    }
  }

  private void returnedValues(KeyVersions newest) {
    for (ValueVersion version : newest.getVersionsList()) {
      Optional<LabEvent> deleted =
          changes.stream()
              .filter(e ->
                  stored(e).getReplacedList().contains(version)
                      && stored(e).getState().getVersionsCount() > 0)
              .filter(e -> !version.getDeleted() && Siblings.isDeleted(stored(e).getState()))
              .findFirst();
      Optional<LabEvent> expired =
          changes.stream()
              .filter(e -> stored(e).getCause() == VersionsStored.Cause.EXPIRED)
              .findFirst();
      if (deleted.isPresent() && expired.isPresent()) {
        story.cite(deleted.get());
        story.cite(expired.get());
        changes.stream()
            .filter(e ->
                nanos(e) > nanos(expired.get())
                    && stored(e).getState().getVersionsList().contains(version))
            .findFirst()
            .ifPresent(story::cite);
        details.add(
            VersionText.version(version)
                + " was deleted, and has returned: its tombstone was purged while a replica still had the value");
      }
    }
  }

  private void siblings(KeyVersions newest) {
    if (Siblings.conflict(newest)) {
      details.add(
          (state.settings().getConflicts() == QuorumSettings.Conflicts.VECTORS
                  ? "without dots, a write replaces siblings only if its client had read all of them"
                  : "no client had read one of these siblings when it wrote another, so none replaces the others")
              + "; cat shows them, and then put replaces them");
    }
    if (ValueLimits.isOversized(newest)) {
      details.add(
          "its %s with %s exceed the limit of %s, so it accepts only a write that replaces enough of them; stat and then put replace all"
              .formatted(
                  English.count(newest.getVersionsCount(), "sibling"),
                  ByteSizes.of(Siblings.bytes(newest)),
                  ValueLimits.SIBLINGS_TEXT));
    }
  }

  private void reads() {
    List<LabEvent> reads =
        requests.stream()
            .filter(e ->
                !counted(e).getWrite()
                    && !counted(e).getSummary()
                    && counted(e).getOutcome() == QuorumCounted.Outcome.ENOUGH)
            .toList();
    for (int i = Math.max(0, reads.size() - MAX_READS); i < reads.size(); i++) {
      LabEvent event = reads.get(i);
      QuorumCounted read = counted(event);
      story.cite(event);
      String answers =
          ReplicaSentences.counting(read).stream()
              .map(answer -> ReplicaSentences.node(answer) + " had " + VersionText.versions(answer))
              .sorted()
              .collect(Collectors.joining(", "));
      details.add(
          "a read with R=%s returned %s: %s%s"
              .formatted(
                  read.getNeeded(),
                  VersionText.versions(read.getResult().getVersionsList()),
                  answers,
                  missed(event, reads.subList(0, i))));
    }
  }

  /**
   * Names a write that was acknowledged before the read ended, or that an earlier read returned.
   */
  private String missed(LabEvent read, List<LabEvent> earlier) {
    Siblings rule = new Siblings(state.settings().getConflicts());
    KeyVersions result = counted(read).getResult();
    Predicate<LabEvent> isNews =
        other ->
            Siblings.hash(rule.merge(result, counted(other).getResult())) != Siblings.hash(result)
                && !isPurged(other, read);
    Optional<LabEvent> write =
        requests.reversed().stream()
            .filter(e ->
                nanos(e) < nanos(read)
                    && counted(e).getWrite()
                    && counted(e).getOutcome() == QuorumCounted.Outcome.ENOUGH)
            .filter(isNews)
            .findFirst();
    if (write.isPresent()) {
      story.cite(write.get());
      return "; it missed %s, which %s had acknowledged"
          .formatted(
              VersionText.version(counted(write.get()).getCreated()),
              ReplicaSentences.nodes(counted(write.get())));
    }
    return earlier.reversed().stream()
        .filter(isNews)
        .findFirst()
        .map(e ->
            "; an earlier read had already returned "
                + VersionText.versions(counted(e).getResult().getVersionsList()))
        .orElse("");
  }

  /** After a purge, a read rightly shows nothing of the earlier writes. */
  private boolean isPurged(LabEvent from, LabEvent to) {
    return changes.stream()
        .anyMatch(e ->
            nanos(from) < nanos(e)
                && nanos(e) < nanos(to)
                && (stored(e).getCause() == VersionsStored.Cause.PURGED
                    || stored(e).getCause() == VersionsStored.Cause.EXPIRED));
  }
}
