package sandstore.shell.view;

import java.util.List;
import java.util.stream.IntStream;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPosition;
import sandstore.leaderless.MerkleTree;
import sandstore.proto.HeldFate;
import sandstore.proto.TreesCompared;

/** What the golden frames show. */
public final class Stories {
  private Stories() {}

  /** Heartbeats, and a file that is stored and committed. */
  public static Scene calm() {
    Scene scene = Scene.five().after(2000);
    for (int i = 2; i <= 5; i++) {
      String to = "node" + i;
      scene.sent(10 + i, "node1", to, "AppendEntries", 1).after(1);
      scene.received(10 + i, "node1", to, "AppendEntries").after(1).appended(to, 5, 5, 1);
    }
    scene.appended("node1", 5, 5, 1);
    for (int i = 2; i <= 5; i++) {
      scene.answered(10 + i, "node1", "node" + i, "AppendEntries", true);
      scene.replicator("node1", "node" + i, 6, 5).after(1);
    }
    scene.committed("node1", 5);
    scene.stored("/a.txt", "00000000000000aa", 5, List.of("node1", "node3", "node4"));
    scene.after(100).heartbeat(31, "node1", "node2").heartbeat(32, "node1", "node3");
    return scene.after(40);
  }

  /** Two files share a chunk. Of an older file, the events show only one copy. */
  static Scene shared() {
    return calm()
        .linked("/b.txt", "00000000000000aa", 6)
        .linked("/old.txt", "00000000000000bb", 7)
        .repaired("node5", "00000000000000bb");
  }

  /** The leader is dead; node3 has three votes of five, node5 refused. */
  public static Scene election() {
    Scene scene = Scene.five().after(500).killed("node1").after(1400);
    scene.campaigns("node3", 2);
    for (int i : new int[] {2, 4, 5}) {
      scene.sent(20 + i, "node3", "node" + i, "RequestVote", 2).after(2);
    }
    scene.received(22, "node3", "node2", "RequestVote").votes("node2", "node3", 2).after(3);
    scene.answered(22, "node3", "node2", "RequestVote", true);
    scene.received(25, "node3", "node5", "RequestVote").after(2);
    scene.answered(25, "node3", "node5", "RequestVote", false);
    return scene.after(50);
  }

  /** The same election, until its candidate has won. */
  public static Scene failover() {
    return election().votes("node4", "node3", 2).wins("node3", 2);
  }

  /** Two sides, two leaders of different terms, and an entry that will be lost. */
  public static Scene partition() {
    Scene scene = Scene.five().after(300);
    scene.partition(List.of("node1", "node2"), List.of("node3", "node4", "node5")).after(100);
    scene.appended("node1", 5, 6, 1).appended("node2", 5, 6, 1).after(1200);
    scene.campaigns("node3", 2).votes("node4", "node3", 2).votes("node5", "node3", 2);
    scene.wins("node3", 2).follows("node4", "node3", 2).follows("node5", "node3", 2);
    for (int i = 3; i <= 5; i++) {
      scene.appended("node" + i, 5, 5, 2);
    }
    scene.committed("node3", 5).after(5);
    scene.sent(40, "node1", "node4", "AppendEntries", 1);
    scene.dropped(40, "node1", "node4", "AppendEntries");
    return scene.after(60);
  }

  /** node3 lacks one key of node1, so one hash differs on each level of their Merkle trees. */
  static Scene missedKey() {
    TreesCompared.Builder trees =
        TreesCompared.newBuilder().setPeer("node3").setShared(120).setFinished(true);
    for (int depth = 0; depth <= MerkleTree.DEPTH; depth++) {
      int hashes = depth == 0 ? 1 : MerkleTree.FANOUT;
      TreesCompared.Level.Builder level =
          trees.addLevelsBuilder().setCompared(hashes).setDiffering(1);
      for (int i = 0; i < hashes; i++) {
        long hash = 0x1357_9bdf_0246_8aceL * (1 + i + MerkleTree.FANOUT * depth);
        level.addOwn(hash).addTheirs(i == 4 * depth ? ~hash : hash);
      }
    }
    return Scene.leaderless(1).compared("node1", trees.setSent(1).addKeys("/note"));
  }

  /** One message was delivered by hand, one dropped; two requests and two replies still wait. */
  static Scene held() {
    Scene scene = Scene.five().after(300).holds("AppendEntries").after(100);
    scene.appended("node1", 5, 5, 1);
    for (int i = 2; i <= 5; i++) {
      scene.held(10 + i, i - 1, "node1", "node" + i, false).after(1);
    }
    scene.after(2000).released(12, 1, "node1", "node2", false, HeldFate.DELIVERED);
    scene.sent(12, "node1", "node2", "AppendEntries", 1).after(2);
    scene.received(12, "node1", "node2", "AppendEntries").after(1).appended("node2", 5, 5, 1);
    scene.held(12, 1, "node1", "node2", true).after(900);
    scene.released(13, 2, "node1", "node3", false, HeldFate.DROPPED).after(40);
    scene.held(77, 1, "client", "node1", false);
    return scene.after(50);
  }

  /** A lesson in the middle of a task. */
  public static Card task() {
    return Card.builder(Card.Kind.TASK)
        .where(new CardPosition("elections", "2/4"))
        .title("Two nodes fall silent")
        .number(7)
        .count(20)
        .back("back")
        .suggestion("kill node1 node2")
        .text(
            "Kill `node1` and `node2`. They **cannot** say goodbye. The other three will know only that a bar has filled.")
        .checklist(
            List.of(
                new Card.Tick(Card.TickState.TICKED, "two dead"),
                new Card.Tick(Card.TickState.OPEN, "new leader")))
        .build();
  }

  /** A client's call to the leader, a call of the leader to itself, and the outcome. */
  static Scene clientCall() {
    return Scene.five()
        .after(100)
        .received(1, "client", "node1", "CommitFile")
        .after(1)
        .sent(2, "node1", "node1", "StatChunks", 0)
        .received(2, "node1", "node1", "StatChunks")
        .answered(2, "node1", "node1", "StatChunks", true)
        .after(5)
        .succeeded("append", "/bill", 5);
  }

  /** After the heal: the old tail is struck out. */
  public static Scene struck() {
    Scene scene = partition();
    scene.follows("node1", "node3", 2).truncated("node1", 5, 6, 1, "put /lost");
    return scene.appended("node1", 5, 5, 2).after(200);
  }

  /** The leader of a large cluster dies, all others notice it, and node2 asks for votes. */
  static Scene crowd(int size) {
    Scene scene =
        Scene.of(size)
            .stored("/a", "u1", 4, List.of("node1", "node4", "node" + size))
            .cut("node2", "node5")
            .killed("node1")
            .after(1000);
    IntStream.rangeClosed(2, size).forEach(n -> scene.suspects("node" + n, "node1"));
    return scene
        .campaigns("node2", 2)
        .sent(1, "node2", "node3", "RequestVote", 2)
        .received(1, "node2", "node3", "RequestVote")
        .answered(1, "node2", "node3", "RequestVote", true)
        .sent(2, "node2", "node5", "RequestVote", 2)
        .dropped(2, "node2", "node5", "RequestVote");
  }

  /** The clock is stopped, and entry 5 is on its way to each follower. */
  static Scene stopped(int nodes) {
    Scene scene =
        Scene.of(nodes).clock(0).appended("node1", 5, 5, 1).timer("node1", "HEARTBEAT", 80);
    for (int n = 2; n <= nodes; n++) {
      scene
          .reports("node" + n, "election_timer_reset { timeout_millis: 1300 }")
          .timer("node" + n, "ELECTION", 500 + 100L * n)
          .travels(n, "node" + n);
    }
    return scene.reports("lab", "clock_stepped { sentence: 'node1 appends entry 5' }");
  }
}
