package sandstore.lab.scene;

import com.google.auto.service.AutoService;
import java.util.List;

/**
 * Figure 7 of the extended Raft paper: the logs that a new leader may find. Five nodes can show
 * four of its six followers: one lacks the last entry (a), one lacks nearly all (b), one has extra
 * entries (d), and one has both missing and extra entries (f). The paper's (c) is like (d) with one
 * entry of the same term. Its (e) is like (f) with other numbers.
 */
@AutoService(Scene.class)
public final class Figure7 extends Scene {
  private static final String TIMEOUT = " --timeout 500ms";

  public Figure7() {
    super("fig7", "Raft, Figure 7: what a new leader may find in the logs of the others", 5);
  }

  @Override
  List<String> folders(long index) {
    return List.of("/fig7-f", "/fig7-ff", "/fig7-b", "/fig7-a", "/fig7-d");
  }

  @Override
  List<SceneStep> acts() {
    return List.of(
        new SceneStep(
            "f", "", Figure7::f, "node5 leads twice, replicates nothing, and dies each time"),
        new SceneStep(
            "b", "f", Figure7::b, "node1 leads, and node3 gets only the first entry of its term"),
        new SceneStep(
            "a", "b", Figure7::a, "node1 writes one more entry, which node2 does not get"),
        new SceneStep(
            "d",
            "a",
            Figure7::d,
            "node4 is up to date, leads, writes only to its own log, and dies"),
        new SceneStep("leader", "d", Figure7::leader, "node1 is elected: the figure shows this"),
        new SceneStep(
            "after",
            "leader",
            Figure7::after,
            "node1 finds where each log matches its own, and replaces the rest"));
  }

  private static void f(SceneContext at, ActScript act) {
    act.run("hold AppendEntries node5 -> node1,node2,node3,node4");
    act.elect("node5");
    act.run(
        "! mkdir " + at.folder("/fig7-f") + " --at node5" + TIMEOUT, "kill node5", "start node5");
    act.elect("node5");
    act.run("! mkdir " + at.folder("/fig7-ff") + " --at node5" + TIMEOUT, "kill node5");
    act.expect(
        "node5 has entries of terms " + (at.term() + 1) + " and " + (at.term() + 2),
        logs -> node5HasItsOwnEntries(logs, at));
    act.expect(
        "the logs of all others end at " + at.index(), logs -> logs.endAt(at.index(), 1, 2, 3, 4));
  }

  private static boolean node5HasItsOwnEntries(NodeLogs logs, SceneContext at) {
    return logs.has(5, at.index() + 1, at.term() + 1) && logs.has(5, logs.last(5), at.term() + 2);
  }

  private static void b(SceneContext at, ActScript act) {
    long first = at.index() + 1;
    long term = at.term() + 3;
    act.run("hold AppendEntries node1 -> node3 where index >= " + (first + 1));
    act.elect("node1");
    act.run("mkdir " + at.folder("/fig7-b") + " --timeout 20s");
    act.expectLeader(1, term);
    act.expect(
        "what it wrote is committed: node2 and node4 have it",
        logs -> logs.last(1) > first && logs.endAt(logs.committed(1), 1, 2, 4));
    act.expect(
        "node3 has entry " + first + " of it and no more",
        logs -> logs.has(3, first, term) && logs.last(3) == first);
  }

  private static void a(SceneContext at, ActScript act) {
    long entry = at.before().last(1) + 1;
    long term = at.term() + 3;
    act.run("hold AppendEntries node1 -> node2 where index >= " + entry);
    act.run("! mkdir " + at.folder("/fig7-a") + " --at node1" + TIMEOUT);
    act.expect(
        "node1 and node4 have entry " + entry + ", node2 ends before it",
        logs -> logs.has(1, entry, term) && logs.has(4, entry, term) && logs.last(2) == entry - 1);
    act.expect("no node has committed it", logs -> logs.uncommitted(entry));
  }

  private static void d(SceneContext at, ActScript act) {
    long last = at.before().last(1);
    act.run("hold AppendEntries node4 -> node1,node2,node3,node5");
    act.elect("node4");
    act.run("! mkdir " + at.folder("/fig7-d") + " --at node4" + TIMEOUT, "kill node4");
    act.expect(
        "node4 has all that node1 has, and then entries of term " + (at.term() + 4),
        logs -> logs.has(4, last + 1, at.term() + 4));
    act.expect("node1's log ends at " + last, logs -> logs.last(1) == last);
  }

  private static void leader(SceneContext at, ActScript act) {
    long first = at.index() + 1;
    long last = at.before().last(1);
    act.run("hold AppendEntries node1 -> node2,node3,node4,node5");
    act.elect("node1");
    act.run("start node4,node5");
    act.expectLeader(1, at.term() + 5);
    act.expect(
        "(a) node2 lacks entry " + last + ", the last before this term",
        logs -> logs.last(2) == last - 1);
    act.expect("(b) node3 lacks all after " + first, logs -> logs.last(3) == first && first < last);
    act.expect(
        "(d) node4 has entries of term " + (at.term() + 4) + ", which node1 lacks",
        logs -> logs.has(4, last + 1, at.term() + 4) && logs.isRunning(4));
    act.expect(
        "(f) node5 has entries of terms %s and %s, and none of node1's from %s on"
            .formatted(at.term() + 1, at.term() + 2, first),
        logs -> node5HasItsOwnEntries(logs, at) && logs.isRunning(5));
  }

  private static void after(SceneContext at, ActScript act) {
    long first = at.index() + 1;
    long last = at.before().last(1);
    act.run("heal holds");
    act.expect("all five logs are the same, and committed", NodeLogs::converged);
    act.expect(
        "node5's own entries are replaced, from " + first + " on",
        logs -> logs.has(5, first, at.term() + 3));
    act.expect("so are node4's, from " + last + " on", logs -> logs.has(4, last, at.term() + 5));
  }
}
