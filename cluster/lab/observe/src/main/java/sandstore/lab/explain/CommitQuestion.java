package sandstore.lab.explain;

import static sandstore.lab.explain.EventStory.by;

import com.google.auto.service.AutoService;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.Event.KindCase;
import sandstore.proto.Role;
import sandstore.wire.NodeId;

/** Explains why an entry is not committed: which nodes have it, and why the others do not. */
@AutoService(Question.class)
public final class CommitQuestion implements Question {
  @Override
  public String name() {
    return "not";
  }

  @Override
  public String example() {
    return "not committed 17";
  }

  @Override
  public Explanation answer(List<String> words, EventTimeline timeline) {
    long index = index(words);
    EventStory story = new EventStory(timeline);
    ClusterView view = story.view();
    Optional<NodeView> leader = view.leader();
    boolean backups = leader.filter(n -> n.role() == Role.PRIMARY).isPresent();
    EntryHolders entry = new EntryHolders(story, index, backups ? "Replicate" : "AppendEntries");
    // A backup applies an entry and calls it committed before its primary has acknowledged it.
    List<NodeView> know =
        view.nodes().values().stream().filter(n -> !backups || n.leads()).toList();
    if (know.stream().anyMatch(n -> n.commitIndex() >= index)) {
      List<String> names = know.stream().map(n -> n.id().name()).toList();
      boolean dropped =
          story.hasDropped(KindCase.COMMIT_ADVANCED)
              && story
                  .newest(e -> e.hasCommitAdvanced() && e.getCommitAdvanced().getTo() <= index)
                  .isEmpty();
      if (!dropped) {
        committed(story, index, e -> names.contains(e.getNode())).ifPresent(story::cite);
        entry.cite(entry.holders(members(entry), 0));
      }
      return story
          .answer("entry " + index + " is committed")
          .withDetails(
              dropped ? List.of("the lab has dropped the events of its commit") : List.of());
    }
    if (leader.isEmpty()) {
      story.citeNewest(CommitQuestion::interruptsLeadership);
      return story.answer("there is no leader, and only a leader commits");
    }
    if (leader.get().lastIndex() < index) {
      return notInTheLog(entry, leader.get());
    }
    return backups
        ? ReplicatedCommitAnswer.explain(entry, leader.get())
        : RaftCommitAnswer.explain(entry, leader.get());
  }

  private static boolean interruptsLeadership(Event e) {
    return e.hasLeaderStepped() || e.hasNodeExited() || e.hasNodePaused() || e.hasElectionStarted();
  }

  private static long index(List<String> words) {
    if (words.size() != 2 || !String.join(" ", words).matches("committed [1-9][0-9]{0,14}")) {
      throw new UsageException(
          "\"" + Style.sanitize("not " + String.join(" ", words)) + "\" is not a question",
          "like this: why not committed 17");
    }
    return Long.parseLong(words.get(1));
  }

  /** The nodes whose logs count: the voters, or all nodes in a topology without votes. */
  private static List<NodeId> members(EntryHolders entry) {
    List<NodeId> voters = entry.voters();
    return voters.isEmpty() ? List.copyOf(entry.story().view().nodes().keySet()) : voters;
  }

  /** The first event that reported the commit, or else the newest state that shows it. */
  private static Optional<LabEvent> committed(
      EventStory story, long index, Predicate<Event> byThem) {
    return story.all(byThem.and(e -> e.getCommitAdvanced().getTo() >= index)).stream()
        .findFirst()
        .or(() -> story.newest(byThem.and(e -> e.getNodeState().getCommitIndex() >= index)));
  }

  private static Explanation notInTheLog(EntryHolders entry, NodeView leader) {
    EventStory story = entry.story();
    long index = entry.index();
    story.citeNewest(by(leader.id(), Event::hasEntriesAppended));
    String answer = leader.id() + " leads, and its log ends at " + leader.lastIndex();
    answer += ": it has no entry " + index;
    Optional<LabEvent> truncation = story.citeNewest(entry::truncates);
    if (truncation.isPresent()) {
      answer += "; " + truncation.get().event().getNode() + " had one, and struck it out";
    }
    List<NodeId> others = entry.holders(members(entry), 0);
    entry.cite(others);
    if (!others.isEmpty()) {
      answer += "; " + EntryHolders.names(others) + " had it from an earlier leader";
    }
    return story.answer(answer);
  }
}
