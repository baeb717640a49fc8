// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.eventtext;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.leaderless.QuorumRules;
import sandstore.leaderless.VersionText;
import sandstore.proto.CatchUpAdvanced;
import sandstore.proto.KeyVersions;
import sandstore.proto.QuorumAnswer;
import sandstore.proto.QuorumCounted;
import sandstore.proto.QuorumSettings;
import sandstore.proto.ReplicaTotals;
import sandstore.proto.TreesCompared;
import sandstore.proto.VersionsStored;
import sandstore.wire.text.English;

/** The sentences for the events of a leaderless cluster. */
public final class ReplicaSentences {
  private ReplicaSentences() {}

  static String stored(String node, VersionsStored event) {
    KeyVersions state = event.getState();
    String key = state.getKey();
    String has = VersionText.versions(state.getVersionsList());
    String replaced =
        event.getReplacedCount() == 0
            ? ""
            : ", in place of " + VersionText.versions(event.getReplacedList());
    String stored =
        state.getHintFor().isEmpty()
            ? "%s stored %s = %s%s".formatted(node, key, has, replaced)
            : "%s keeps a hint for %s: %s = %s".formatted(node, state.getHintFor(), key, has);
    return switch (event.getCause()) {
      case WRITE ->
          state.getVersionsList().contains(event.getCreated())
              ? stored
              : "%s discarded the write %s of %s, because %s has a later time"
                  .formatted(node, VersionText.version(event.getCreated()), key, has);
      case REPLICATION, UNRECOGNIZED -> stored;
      case READ_REPAIR -> "read repair: " + stored;
      case HANDOFF -> "hint from " + event.getFrom() + ": " + stored;
      case ANTI_ENTROPY -> "anti-entropy with " + event.getFrom() + ": " + stored;
      case DELIVERED ->
          "%s deleted its hint for %s, which has %s now".formatted(node, state.getHintFor(), key);
      case PURGED -> "%s purged the tombstone of %s, which every replica had".formatted(node, key);
      case EXPIRED ->
          "%s purged the tombstone of %s, because its grace period has ended".formatted(node, key);
    };
  }

  /** What a node does to a key, after its name: {@code stores "x" (node1:2)}. */
  public static String change(VersionsStored event) {
    KeyVersions state = event.getState();
    String hint = state.getHintFor().isEmpty() ? "" : "hint for " + state.getHintFor();
    return state.getVersionsCount() == 0
        ? "deletes its " + (hint.isEmpty() ? "tombstone" : hint)
        : "stores "
            + VersionText.versions(state.getVersionsList())
            + (hint.isEmpty() ? "" : " as a " + hint);
  }

  /** The answers that count. */
  public static List<QuorumAnswer> counting(QuorumCounted counted) {
    return counted.getAnswersList().stream()
        .filter(answer -> answer.getProblem().isEmpty())
        .toList();
  }

  /** Such as {@code node1 and node4 (for node2)}. */
  public static String nodes(QuorumCounted counted) {
    return English.and(counting(counted).stream().map(ReplicaSentences::node).sorted().toList());
  }

  /** Such as {@code node1}, or {@code node4 (for node2)}. */
  public static String node(QuorumAnswer answer) {
    return answer.getNode()
        + (answer.getNode().equals(answer.getReplica())
            ? ""
            : " (for " + answer.getReplica() + ")");
  }

  /** Such as {@code 1 of W=2}. */
  public static String progress(QuorumCounted counted) {
    return counting(counted).size()
        + (counted.getWrite() ? " of W=" : " of R=")
        + counted.getNeeded();
  }

  /** The state of one read or write. */
  public static String counted(QuorumCounted counted) {
    String request =
        counted.getWrite()
            ? "the write %s of %s"
                .formatted(VersionText.version(counted.getCreated()), counted.getKey())
            : (counted.getSummary() ? "a read of the versions of " : "a read of ")
                + counted.getKey();
    String count =
        " has "
            + progress(counted)
            + " answers"
            + (counting(counted).isEmpty() ? "" : ", from " + nodes(counted));
    return request
        + " through "
        + counted.getCoordinator()
        + switch (counted.getOutcome()) {
          case ENOUGH ->
              counted.getWrite()
                  ? " is acknowledged by " + nodes(counted)
                  : " found %s on %s"
                      .formatted(
                          VersionText.versions(counted.getResult().getVersionsList()),
                          nodes(counted));
          case MISSED ->
              count + (counted.getWrite() ? ", so its outcome is unknown" : ", so it fails");
          case WAITING, UNRECOGNIZED -> count;
        };
  }

  /** The state of one round of anti-entropy. */
  public static String compared(String node, TreesCompared trees) {
    String pair = node + " and " + trees.getPeer();
    if (!trees.getFinished()) {
      TreesCompared.Level level =
          trees.getLevelsCount() == 0
              ? TreesCompared.Level.getDefaultInstance()
              : trees.getLevelsList().getLast();
      return trees.getLevelsCount() <= 1
          ? "the Merkle roots of " + pair + " differ"
          : "%s compared level %s of their trees: %s of %s hashes differ"
              .formatted(
                  pair, trees.getLevelsCount() - 1, level.getDiffering(), level.getCompared());
    }
    if (!trees.getProblem().isEmpty()) {
      return "anti-entropy between " + pair + " ended early: " + trees.getProblem();
    }
    long hashes = trees.getLevelsList().stream().mapToLong(TreesCompared.Level::getCompared).sum();
    return "%s compared %s and listed %s of %s; %s sent %s and received %s"
        .formatted(
            pair,
            English.count(hashes, "hash", "hashes"),
            trees.getListed(),
            English.count(Math.max(trees.getShared(), trees.getListed()), "key"),
            node,
            trees.getSent(),
            trees.getReceived());
  }

  static String caughtUp(String node, CatchUpAdvanced event) {
    long lacking =
        event.getTotals().getPeersList().stream()
            .filter(peer -> peer.getNode().equals(event.getPeer()))
            .mapToLong(ReplicaTotals.Peer::getLacking)
            .sum();
    return "%s has fetched %s keys of %s after its wipe"
        .formatted(node, lacking == 0 ? "the" : "all but " + lacking + " of the", event.getPeer());
  }

  static String settings(QuorumSettings settings) {
    return Stream.concat(
            Stream.of("the lab set " + QuorumRules.numbers(settings)),
            QuorumRules.risks(settings).stream().map(QuorumRules.Risk::setting))
        .collect(Collectors.joining(", "));
  }
}
