// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import java.util.ArrayList;
import java.util.List;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;

/**
 * Collects the steps of the last fault or election: its cause, the votes, and what the nodes
 * concluded.
 */
public final class Walkthrough {
  private static final int MAX_STEPS = 80;

  /** One command sets several faults within this time, and a new leader reaches its followers. */
  private static final long TOGETHER_NANOS = 1_000_000_000L;

  /** A later event is not shown as a consequence. */
  private static final long RELATED_NANOS = 15_000_000_000L;

  private List<Long> steps = new ArrayList<>();
  private List<Long> election = List.of();
  private long lastNanos;
  private boolean afterFault;
  private boolean won;
  private boolean electing;

  /** Whether the event breaks or repairs something. */
  public static boolean isFault(Event event) {
    return switch (event.getKindCase()) {
      case NODE_EXITED,
          NODE_PAUSED,
          NODE_RESUMED,
          FAULT_SET,
          FAULT_CLEARED,
          POWER_LOST,
          BYTES_FLIPPED,
          DISK_FAILED ->
          true;
      default -> false;
    };
  }

  /** Whether a node reports that it now leads. */
  public static boolean isWin(Event event) {
    return ClusterView.leads(event.getRoleChanged().getRole());
  }

  /**
   * Takes the next event, and returns whether it is a step.
   *
   * @param position what {@link #last} returns for this event
   */
  public boolean add(LabEvent at, long position) {
    Event event = at.event();
    long gap = at.receivedNanos() - lastNanos;
    boolean over = steps.isEmpty() || gap > (won ? TOGETHER_NANOS : RELATED_NANOS);
    boolean begins = event.hasPreVoteStarted() || event.hasElectionStarted();
    boolean voting = electing && !won; // held votes can wait for any time
    if (isFault(event)
        ? !afterFault || gap > TOGETHER_NANOS
        : (begins && won) || ((begins || isWin(event)) && over && !voting)) {
      steps = new ArrayList<>();
      won = false;
      electing = false;
    } else if (!isFault(event) && ((over && !voting) || !(begins || isConsequence(event)))) {
      return false;
    } else if (event.hasLeaderElected() && electing && !won) {
      return false; // a follower's event can arrive before the winner's own
    }
    if (steps.size() == MAX_STEPS) {
      steps.remove(1); // keeps the cause and the end
    }
    steps.add(position);
    lastNanos = at.receivedNanos();
    afterFault = isFault(event);
    won |= isWin(event);
    if (event.hasElectionStarted() || isWin(event)) {
      election = steps;
      electing = true;
    }
    return true;
  }

  private static boolean isConsequence(Event event) {
    return switch (event.getKindCase()) {
      // For a candidate and for a winner, the new role is the step.
      case VOTE_CAST -> !event.getVoteCast().getCandidate().equals(event.getNode());
      case LEADER_ELECTED -> !event.getLeaderElected().getLeader().equals(event.getNode());
      case LEADER_STEPPED,
          PEER_DEAD,
          ENTRIES_TRUNCATED,
          REPLICA_CORRUPT,
          REPLICA_REPAIRED,
          QUARANTINED ->
          true;
      case RPC_SENT -> event.getRpcSent().getKind().equals("RequestVote");
      case RPC_ANSWERED ->
          // A granted vote is a step as VOTE_CAST.
          event
              .getRpcAnswered()
              .getKind()
              .endsWith(event.getRpcAnswered().getDetail().getGranted() ? "PreVote" : "Vote");
      default -> isWin(event);
    };
  }

  /** The steps of the last fault or election, oldest first; empty if there was none. */
  public List<Long> last() {
    return List.copyOf(steps);
  }

  /** The steps of the last election, with the fault before it. */
  public List<Long> lastElection() {
    return List.copyOf(election);
  }
}
