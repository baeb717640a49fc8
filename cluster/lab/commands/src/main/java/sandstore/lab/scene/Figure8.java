package sandstore.lab.scene;

import com.google.auto.service.AutoService;
import java.util.List;
import java.util.stream.IntStream;
import sandstore.lab.view.NodeView;

/**
 * Figure 8 of the extended Raft paper. A majority does not commit an entry of an earlier term (d).
 * That entry is committed only together with an entry of the leader's own term (e). The paper's S1
 * is node1. Its term 2 is the term in which node1 leads when the scene begins.
 *
 * <p>JRaft appends the list of members when a term begins. That entry stands for the client's entry
 * that a new leader appends in the paper.
 */
@AutoService(Scene.class)
public final class Figure8 extends Scene {
  public Figure8() {
    super("fig8", "Raft, Figure 8: a majority has an entry, and it is not committed", 5);
  }

  @Override
  List<String> folders(long index) {
    return List.of("/fig8-" + (index + 1));
  }

  @Override
  List<SceneStep> acts() {
    return List.of(
        new SceneStep(
            "a", "", Figure8::a, "node1 leads and writes an entry, which only node2 gets"),
        new SceneStep(
            "b",
            "a",
            Figure8::b,
            "node1 dies; node5 wins with the votes of node3 and node4, and writes a different entry at that index"),
        new SceneStep(
            "c",
            "b",
            Figure8::c,
            "node5 dies; node1 comes back, leads, and replicates its old entry to node3. Its first"
                + " try fails, because node3 and node4 have voted for node5 in that term"),
        new SceneStep(
            "d",
            "c",
            Figure8::d,
            "node1 dies; node5 comes back, leads with the votes of node2, node3 and node4, and"
                + " overwrites what a majority has"),
        new SceneStep(
            "e",
            "c",
            Figure8::e,
            "or node1 first replicates an entry of its own term to a majority; then node5 cannot win"));
  }

  private static void a(SceneContext at, ActScript act) {
    long entry = at.index() + 1;
    act.run("hold AppendEntries node1 -> node3,node4,node5");
    act.run("! mkdir " + at.folder("/fig8-" + entry) + " --at node1 --timeout 2s");
    act.expectLeader(1, at.term());
    act.expect(
        "node1 and node2 have entry " + entry + ", of term " + at.term(),
        logs -> logs.has(1, entry, at.term()) && logs.has(2, entry, at.term()));
    act.expect(
        "the logs of node3, node4 and node5 end before it",
        logs -> logs.last(3) < entry && logs.last(4) < entry && logs.last(5) < entry);
    act.expect("no node has committed it", logs -> logs.uncommitted(entry));
  }

  private static void b(SceneContext at, ActScript act) {
    long entry = at.index() + 1;
    long term = at.term() + 1;
    act.run("kill node1", "hold AppendEntries node5 -> node1,node2,node3,node4");
    act.elect("node5");
    act.expectLeader(5, term);
    act.expect(
        "its entry " + entry + " is of term " + term + ", that of node2 of term " + at.term(),
        logs -> logs.has(5, entry, term) && logs.has(2, entry, at.term()));
    act.expect(
        "the logs of node3 and node4 end before it",
        logs -> logs.last(3) < entry && logs.last(4) < entry);
  }

  private static void c(SceneContext at, ActScript act) {
    long entry = at.index() + 1;
    long term = at.term() + 2;
    act.run("kill node5", "hold AppendEntries node1 -> node2,node3 where index >= " + (entry + 1));
    act.run("start node1", "elect node1"); // this first election fails
    act.elect("node1");
    act.expectLeader(1, term);
    act.expect(
        "entry " + entry + " of term " + at.term() + " is on node1, node2 and node3: a majority",
        logs -> majorityHasOldEntry(logs, at));
    act.expect("no node has committed it, not even node1", logs -> logs.uncommitted(entry));
    act.expect(
        "entry " + (entry + 1) + ", the first of term " + term + ", is on node1 alone",
        logs -> logs.has(1, entry + 1, term) && logs.endAt(entry, 2, 3));
  }

  private static boolean majorityHasOldEntry(NodeLogs logs, SceneContext at) {
    return IntStream.of(1, 2, 3).allMatch(node -> logs.has(node, at.index() + 1, at.term()));
  }

  private static void d(SceneContext at, ActScript act) {
    long entry = at.index() + 1;
    act.run("kill node1", "heal holds", "start node5", "elect node5"); // this first election fails
    act.elect("node5");
    act.expectLeader(5, at.term() + 3);
    act.expect(
        "entry %s of term %s is gone from node2 and node3; that of term %s is there"
            .formatted(entry, at.term(), at.term() + 1),
        logs -> logs.has(2, entry, at.term() + 1) && logs.has(3, entry, at.term() + 1));
    act.expect("that one is committed", logs -> logs.committed(5) > entry);
  }

  private static void e(SceneContext at, ActScript act) {
    long entry = at.index() + 1;
    long term = at.term() + 3;
    act.run("heal node1 -> node2,node3");
    act.run("wait node('node1').commitIndex >= " + (entry + 1) + " within 10s");
    act.run("kill node1", "start node5", "elect node5", "elect node5");
    act.expect(
        "entry %s of node1's own term %s was committed, and entry %s with it"
            .formatted(entry + 1, at.term() + 2, entry),
        logs -> logs.committed(1) > entry && majorityHasOldEntry(logs, at));
    act.expect(
        "node5 was a candidate in term " + term + ", and that term has no leader",
        logs ->
            logs.view().elections().stream()
                .anyMatch(e -> e.term() == term && e.leader().isEmpty()));
    act.expect(
        "node2 and node3 got its request, and gave it no vote",
        logs -> refused(logs.node(2), term) && refused(logs.node(3), term));
  }

  private static boolean refused(NodeView voter, long term) {
    return voter.term() == term && voter.votedFor().isEmpty();
  }
}
