package sandstore.lessons.engine.checks;

import java.util.ArrayList;
import java.util.List;
import sandstore.lab.condition.ConditionException;
import sandstore.lab.condition.JobStates;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EventFold;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.work.PassWriter;
import sandstore.proto.ChunkTrashed;
import sandstore.proto.ElectionStarted;
import sandstore.proto.EntriesTruncated;
import sandstore.proto.Event;
import sandstore.proto.FaultCleared;
import sandstore.proto.FaultSet;
import sandstore.proto.LeaderElected;
import sandstore.proto.LinkRule;
import sandstore.proto.NodeExited;
import sandstore.proto.NodeRule;
import sandstore.proto.NodeSpawned;
import sandstore.proto.NodeState;
import sandstore.proto.RepairDone;
import sandstore.proto.Role;
import sandstore.proto.RoleChanged;
import sandstore.proto.TermAdvanced;
import sandstore.proto.VoteCast;

/** Passes hand-written events to a {@link CheckEvaluator}, and keeps its results as text. */
final class Story {
  private final long[] sequences = new long[16];
  private long order;
  private ClusterView view = ClusterView.EMPTY;
  private CheckEvaluator evaluator;
  final List<String> said = new ArrayList<>();

  /** Five nodes of which node1 leads term 1. */
  static Story ofFive() {
    Story story = new Story();
    for (int n = 1; n <= 5; n++) {
      story.report(
          "lab",
          Event.newBuilder()
              .setNodeSpawned(
                  NodeSpawned.newBuilder().setNode("node" + n).setPid(n).setIncarnation(1)));
      NodeState.Builder state =
          NodeState.newBuilder().setTopology("raft").setRole(Role.FOLLOWER).setFirstIndex(1);
      for (int v = 1; v <= 5; v++) {
        state.addVoters("node" + v);
      }
      story.report("node" + n, Event.newBuilder().setNodeState(state));
    }
    return story.campaigns(1, 1).votes(2, 1, 1).votes(3, 1, 1).leads(1, 1);
  }

  ClusterView view() {
    return view;
  }

  Story plays(Lesson.Screen screen) throws ConditionException {
    evaluator = new CheckEvaluator(screen, view, JobStates.NONE, PassWriter.NONE);
    return this;
  }

  Story reaches(ScreenPart part) {
    hear(evaluator.reach(part, view));
    return this;
  }

  Story answers(String question, String choice) {
    hear(evaluator.answer(question, java.util.Optional.of(choice)));
    return this;
  }

  Story exits(int n) {
    return report(
        "lab",
        Event.newBuilder()
            .setNodeExited(NodeExited.newBuilder().setNode("node" + n).setCause("killed")));
  }

  Story campaigns(int n, long term) {
    report("node" + n, Event.newBuilder().setTermAdvanced(TermAdvanced.newBuilder().setTerm(term)));
    report(
        "node" + n,
        Event.newBuilder().setElectionStarted(ElectionStarted.newBuilder().setTerm(term)));
    return votes(n, term, n);
  }

  Story votes(int n, long term, int candidate) {
    report("node" + n, Event.newBuilder().setTermAdvanced(TermAdvanced.newBuilder().setTerm(term)));
    return report(
        "node" + n,
        Event.newBuilder()
            .setVoteCast(VoteCast.newBuilder().setTerm(term).setCandidate("node" + candidate)));
  }

  Story leads(int n, long term) {
    return report(
        "node" + n,
        Event.newBuilder()
            .setRoleChanged(RoleChanged.newBuilder().setRole(Role.LEADER).setTerm(term)));
  }

  Story hearsOfLeader(int n, long term, int leader) {
    return report(
        "node" + n,
        Event.newBuilder()
            .setLeaderElected(LeaderElected.newBuilder().setTerm(term).setLeader("node" + leader)));
  }

  Story truncates(int n, long first) {
    return report(
        "node" + n,
        Event.newBuilder()
            .setEntriesTruncated(EntriesTruncated.newBuilder().setFirst(first).setLast(first)));
  }

  Story cuts(int from, int to) {
    return report(
        "lab", Event.newBuilder().setFaultSet(FaultSet.newBuilder().setRule(cut(from, to))));
  }

  Story heals(int from, int to) {
    return report(
        "lab",
        Event.newBuilder().setFaultCleared(FaultCleared.newBuilder().setRule(cut(from, to))));
  }

  private static LinkRule cut(int from, int to) {
    return LinkRule.newBuilder().setFrom("node" + from).setTo("node" + to).setCut(true).build();
  }

  /** The line that the hints name now. */
  String advises(String task) {
    return evaluator.advice(task, false).next();
  }

  Story reads(String path, boolean found) {
    Event.Builder event = Event.newBuilder();
    if (found) {
      event.getOperationOkBuilder().setKind("get").setPath(path);
    } else {
      event.getOperationFailedBuilder().setKind("stat").setPath(path);
    }
    return report("client", event);
  }

  private Story report(String node, Event.Builder builder) {
    int n =
        node.equals("lab") ? 0 : node.equals("client") ? 15 : Integer.parseInt(node.substring(4));
    boolean state = builder.hasNodeState();
    Event event =
        builder.setNode(node).setIncarnation(1).setSequence(state ? 0 : ++sequences[n]).build();
    view = EventFold.fold(view, event);
    order++;
    if (evaluator != null) {
      hear(evaluator.onEvent(new LabEvent(order, 0, event), view));
    }
    return this;
  }

  private void hear(List<CheckEvent> happenings) {
    for (CheckEvent h : happenings) {
      said.add(words(h));
    }
  }

  private static String words(CheckEvent h) {
    if (h instanceof CheckEvent.Ticked t) {
      return "ticked " + t.check();
    }
    if (h instanceof CheckEvent.Broken b) {
      return "broken " + b.check();
    }
    if (h instanceof CheckEvent.Hindered hindered) {
      return hindered.obstacle().advice();
    }

    if (h instanceof CheckEvent.Done d) {
      return "done " + d.task().id();
    }
    CheckEvent.Graded g = (CheckEvent.Graded) h;
    return "graded " + g.question().id() + ": " + g.answer().orElse("-") + " was " + g.right();
  }

  /** The checks that the learner sees ticked. */
  List<String> ticks(String task) {
    return evaluator.statuses(task).stream()
        .filter(TaskWatch.CheckStatus::met)
        .map(status -> status.check().name())
        .toList();
  }

  Story starts(int n) {
    return report(
        "lab",
        Event.newBuilder()
            .setNodeSpawned(
                NodeSpawned.newBuilder().setNode("node" + n).setPid(n).setIncarnation(2)));
  }

  Story fillsDisk(int n, boolean full) {
    NodeRule rule = NodeRule.newBuilder().setNode("node" + n).setDiskFull(true).build();
    return report(
        "lab",
        full
            ? Event.newBuilder().setFaultSet(FaultSet.newBuilder().setNodeRule(rule))
            : Event.newBuilder().setFaultCleared(FaultCleared.newBuilder().setNodeRule(rule)));
  }

  /** Three disks get this limit, and backoff is off. */
  Story limitsDisks(int chunksPerSecond) {
    for (int n = 1; n <= 3; n++) {
      NodeRule.Builder rule =
          NodeRule.newBuilder()
              .setNode("node" + n)
              .setDiskLimit(chunksPerSecond)
              .setUnsafeBackoff(true);
      report("lab", Event.newBuilder().setFaultSet(FaultSet.newBuilder().setNodeRule(rule)));
    }
    return this;
  }

  Story measuresUsers(int ok, int retrying) {
    Event.Builder event = Event.newBuilder();
    event.getLoadMeasuredBuilder().setOk(ok).setRetrying(retrying).setSteadySeconds(1);
    return report("lab", event);
  }

  /** The leader has replaced a copy of the node, which has then deleted its own. */
  Story trashesSurplusCopy(int n) {
    report("node1", Event.newBuilder().setRepairDone(RepairDone.getDefaultInstance()));
    return report(
        "node" + n, Event.newBuilder().setChunkTrashed(ChunkTrashed.getDefaultInstance()));
  }

  /** Flips bytes in the only chunk of /a. */
  Story corrupts(int n) {
    Event.Builder event = Event.newBuilder().setPath("/a");
    event
        .getBytesFlippedBuilder()
        .setNode("node" + n)
        .setFile("chunks/0123456789abcdef-0-0")
        .setBytes(4);
    return report("lab", event);
  }

  Story noticesDamage(int n) {
    Event.Builder event = Event.newBuilder();
    event.getReplicaCorruptBuilder().getIdBuilder().setUpload("0123456789abcdef");
    return report("node" + n, event);
  }
}
