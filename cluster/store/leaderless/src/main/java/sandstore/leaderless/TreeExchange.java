// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import com.google.common.collect.Lists;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import sandstore.proto.Event;
import sandstore.proto.KeyVersions;
import sandstore.proto.ReplicaAnswer;
import sandstore.proto.ReplicaCall;
import sandstore.proto.TreesCompared;
import sandstore.proto.VersionsStored;
import sandstore.wire.NodeId;

/**
 * One round of anti-entropy with one peer. It compares the roots, then the children of each branch
 * that differs, then the keys in the leaves that differ. Only the versions of different keys
 * travel. A key that cannot be stored at once does not hold up the others.
 */
final class TreeExchange {
  private static final int LEAVES_PER_CALL = 16;
  private static final int NAMED_KEYS = 3;

  private final KeyReplica local;
  private final NodeId peer;
  private final MerkleTree tree;
  private final Runnable ended;
  private final TreesCompared.Builder progress = TreesCompared.newBuilder();
  private final Deque<List<Integer>> leaves = new ArrayDeque<>();
  private final Deque<String> differing = new ArrayDeque<>();

  /** The keys whose values are still on their way, or that this node has refused. */
  private final Set<String> unstored = new HashSet<>();

  private String refusal = "";

  TreeExchange(KeyReplica local, NodeId peer, Runnable ended) {
    this.local = local;
    this.peer = peer;
    this.ended = ended;
    tree = local.keys.tree(peer);
    progress.setPeer(peer.name());
  }

  void start() {
    ask(
        local.newCall(ReplicaCall.Kind.TREE_ROOT),
        answer -> compare(0, List.of(0), List.of(tree.root()), answer.getHashesList()));
  }

  private void ask(ReplicaCall.Builder call, Consumer<ReplicaAnswer> then) {
    local.call(
        peer,
        call.build(),
        answer -> {
          if (answer.hasFailure()) {
            finish(answer.getFailure().getMessage());
          } else {
            then.accept(answer);
          }
        });
  }

  /** Compares the children of these branches. The root counts as the only child of branch 0. */
  private void compare(int level, List<Integer> branches, List<Long> own, List<Long> theirs) {
    int fanout = MerkleTree.FANOUT;
    List<Integer> below =
        IntStream.range(0, own.size())
            .filter(i -> !own.get(i).equals(theirs.get(i)))
            .mapToObj(i -> branches.get(i / fanout) * fanout + i % fanout)
            .toList();
    if (below.isEmpty()) {
      complete();
      return;
    }
    int first = branches.indexOf(below.getFirst() / fanout) * fanout;
    int end = Math.min(own.size(), first + fanout);
    progress
        .setShared(tree.keys())
        .addLevels(
            TreesCompared.Level.newBuilder()
                .setBranch(below.getFirst() / fanout)
                .addAllOwn(own.subList(first, end))
                .addAllTheirs(theirs.subList(first, end))
                .setCompared(own.size())
                .setDiffering(below.size()));
    report();
    if (level == MerkleTree.DEPTH) {
      leaves.addAll(Lists.partition(below, LEAVES_PER_CALL));
      next();
      return;
    }
    ask(
        local.newCall(ReplicaCall.Kind.COMPARE_TREES).setLevel(level + 1).addAllBranches(below),
        answer ->
            compare(level + 1, below, tree.children(level + 1, below), answer.getHashesList()));
  }

  private void next() {
    if (differing.size() < ValueLimits.BATCH_KEYS && !leaves.isEmpty()) {
      List<Integer> some = leaves.remove();
      ask(
          local.newCall(ReplicaCall.Kind.COMPARE_KEYS).addAllBranches(some),
          answer -> compareKeys(some, answer));
    } else if (!differing.isEmpty()) {
      sync();
    } else {
      complete();
    }
  }

  private void compareKeys(List<Integer> some, ReplicaAnswer answer) {
    SortedMap<String, Long> theirs = new TreeMap<>();
    local.keys.inLeaves(peer, some).forEach(key -> theirs.put(key, 0L));
    for (int i = 0; i < answer.getKeysCount(); i++) {
      theirs.put(answer.getKeys(i), answer.getHashes(i));
    }
    progress.setListed(progress.getListed() + answer.getKeysCount());
    theirs.forEach((key, hash) -> {
      if (hash != local.keys.hash(key)) {
        differing.add(key);
        if (progress.getKeysCount() < NAMED_KEYS) {
          progress.addKeys(key);
        }
      }
    });
    next();
  }

  private void sync() {
    List<KeyVersions> own =
        ValueLimits.batch(differing.stream().map(key -> local.keys.loadForBatch(key, "")));
    ReplicaCall.Builder call = local.newCall(ReplicaCall.Kind.SYNC_KEYS).addAllStates(own);
    long readNanos = call.getReadNanos();
    ask(
        call,
        answer -> {
          for (KeyVersions sent : own.subList(0, answer.getHandled())) {
            differing.remove();
            progress.setSent(progress.getSent() + Math.min(1, sent.getVersionsCount()));
          }
          progress.setReceived(progress.getReceived() + answer.getStatesCount());
          answer.getStatesList().forEach(theirs -> merge(theirs, readNanos));
          next();
        });
  }

  private void merge(KeyVersions theirs, long readNanos) {
    ValueTransfers.Outcome outcome =
        local.transfers.merge(
            new IncomingState(theirs, readNanos, VersionsStored.Cause.ANTI_ENTROPY, peer.name()));
    if (outcome != ValueTransfers.Outcome.STORED) {
      unstored.add(theirs.getKey());
    }
    if (outcome == ValueTransfers.Outcome.REFUSED) {
      refusal = "it could not store some keys";
    }
  }

  /** The round has compared all keys. */
  private void complete() {
    finish(refusal);
    local.keys.caughtUpWith(peer, unstored);
  }

  private void finish(String problem) {
    if (progress.getLevelsCount() > 0) {
      progress.setFinished(true).setProblem(problem);
      report();
    }
    ended.run();
  }

  private void report() {
    local.host.report(Event.newBuilder().setTreesCompared(progress.build()));
  }
}
