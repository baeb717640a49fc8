// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.member;

import static sandstore.wire.member.NodeAbility.ACCEPT_CHUNKS;
import static sandstore.wire.member.NodeAbility.KEEP_CHUNKS;
import static sandstore.wire.member.NodeAbility.SERVE_CHUNKS;
import static sandstore.wire.member.NodeAbility.VOTE;

import java.util.List;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

/**
 * One way in which a node differs from a healthy voter, worst first. A node can have several.
 *
 * <p>Each observer uses the conditions that it can see. The lab knows that a process is paused; for
 * a peer, the same node is only unreachable.
 */
public enum NodeCondition {
  /** Its process has ended. */
  DEAD("dead"),
  /** Its process has ended, and its data was deleted. */
  WIPED("wiped"),
  /** It does not answer, and the observer does not know why. */
  UNREACHABLE("unreachable"),
  /** It does not answer, but repair still waits for it during the grace period. */
  AWAY("not answering"),
  PAUSED("paused"),
  STARTING("starting"),
  /** Its metadata cannot be trusted, so it must be wiped. Checksums still protect its chunks. */
  QUARANTINED("quarantined"),
  /** It cannot reach the leader or a majority. A client may still read from it. */
  CUT_OFF("cut off"),
  /** The link between it and the client is cut. */
  CLIENT_CUT_OFF("cut off from the client"),
  /** Each access to its disk fails. It halts at the next write to its log. */
  DISK_FAILING("disk failing"),
  /** The fsync of a chunk has failed, so it refuses chunks until it is restarted. */
  FSYNC_FAILED("fsync failed"),
  DISK_FULL("disk full"),
  /** It is a member, but it does not have its role in Raft's group yet. */
  JOINING("half added"),
  DRAINING("draining"),
  /** It gets new chunks only if too few other nodes accept them. */
  SLOW("slow"),
  WITNESS("witness"),
  LEARNER("learner");

  private final String label;

  NodeCondition(String label) {
    this.label = label;
  }

  /** A few words for a table or a box. */
  public String label() {
    return label;
  }

  /** Whether a node in this condition still has the ability. */
  public boolean allows(NodeAbility ability) {
    return switch (this) {
      case DEAD, WIPED, UNREACHABLE, AWAY, PAUSED, STARTING -> ability == KEEP_CHUNKS;
      case QUARANTINED -> ability == SERVE_CHUNKS;
      case CUT_OFF -> ability == SERVE_CHUNKS || ability == KEEP_CHUNKS;
      case CLIENT_CUT_OFF -> ability != SERVE_CHUNKS;
      case DISK_FAILING -> ability == VOTE || ability == KEEP_CHUNKS;
      case FSYNC_FAILED, DISK_FULL -> ability != ACCEPT_CHUNKS;
      case DRAINING, WITNESS -> ability != ACCEPT_CHUNKS && ability != KEEP_CHUNKS;
      case JOINING, LEARNER -> ability != VOTE;
      case SLOW -> true;
    };
  }

  /** False for the roles that an operator gives a healthy node. */
  public boolean isFault() {
    return this != DRAINING && this != WITNESS && this != LEARNER;
  }

  /** Returns a clause about one or more nodes, such as {@code node2 and node3 are draining}. */
  public String describe(List<NodeId> nodes) {
    return English.and(nodes) + " " + predicate(nodes.size() == 1);
  }

  /** Returns that clause without its subject, for one node or for several. */
  public String predicate(boolean one) {
    return switch (this) {
      case DEAD,
          WIPED,
          UNREACHABLE,
          AWAY,
          PAUSED,
          STARTING,
          QUARANTINED,
          CUT_OFF,
          CLIENT_CUT_OFF,
          JOINING,
          DRAINING,
          SLOW ->
          (one ? "is " : "are ") + label;
      case DISK_FAILING -> one ? "has a failing disk" : "have failing disks";
      case FSYNC_FAILED -> (one ? "needs" : "need") + " a restart after a failed fsync";
      case DISK_FULL -> one ? "has a full disk" : "have full disks";
      case WITNESS -> one ? "is a witness" : "are witnesses";
      case LEARNER -> one ? "is a learner" : "are learners";
    };
  }
}
