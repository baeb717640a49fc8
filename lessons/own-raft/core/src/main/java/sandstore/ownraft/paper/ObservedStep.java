// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.paper;

import org.jspecify.annotations.Nullable;
import sandstore.ownraft.contract.ContractReader;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramInput;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.Transition;

/** A step, with what the lab knows about its past. Immutable. */
public final class ObservedStep {
  /** The contract's fields of a RequestVote, with {@code from}. */
  private static final int VOTE_FIELDS = 6;

  private final int number;
  private final Transition transition;
  private final @Nullable ObservedStep origin;
  private final ReceivedReplies earlierReplies;
  private final ReceivedReplies replies;
  private final boolean startsPreVote;
  private final boolean receivesPreVote;
  private final boolean inPreVote;

  /**
   * Adds a step to a run.
   *
   * @param number from 1
   * @param previous the last step of the same node; null if it has taken none
   * @param origin the step that sent the message; null if no message arrives
   */
  public ObservedStep(
      int number,
      Transition transition,
      @Nullable ObservedStep previous,
      @Nullable ObservedStep origin) {
    this.number = number;
    this.transition = transition;
    this.origin = origin;
    earlierReplies = previous == null ? ReceivedReplies.NONE : previous.replies;
    replies = earlierReplies.after(transition, origin);
    ProgramMessage message = transition.input().message();
    boolean sameTerm = transition.after().term() == transition.before().term();
    receivesPreVote = origin != null && message != null && origin.isPreVote(message);
    startsPreVote =
        sameTerm
            && transition.input().kind() == ProgramInput.Kind.TIMEOUT
            && hasMarkedRequest(transition);
    inPreVote = startsPreVote || (sameTerm && previous != null && previous.inPreVote);
  }

  /** The contract has no type for a pre-vote, so a program marks a RequestVote with a field. */
  private static boolean hasMarkedRequest(Transition step) {
    return step.messages().stream()
        .filter(sent -> sent.type() == ProgramMessage.Type.VOTE)
        .limit(1)
        .anyMatch(sent -> ContractReader.parse(sent.json()).size() > VOTE_FIELDS);
  }

  /** The step that sent the AppendEntriesReply of this one; 0 for other inputs. */
  int replyStep() {
    return origin != null && transition.received(ProgramMessage.Type.APPEND_REPLY).isPresent()
        ? origin.number
        : 0;
  }

  public Transition transition() {
    return transition;
  }

  /** The step that sent the message of this one; null if no message arrives. */
  @Nullable ObservedStep origin() {
    return origin;
  }

  /** Before this step. */
  ReceivedReplies earlierReplies() {
    return earlierReplies;
  }

  /** With the reply of this step. */
  public ReceivedReplies replies() {
    return replies;
  }

  /** Whether the node times out, and asks for votes without a new term (thesis 9.6). */
  public boolean startsPreVote() {
    return startsPreVote;
  }

  /** Whether the request or the reply of a pre-vote arrives. */
  public boolean receivesPreVote() {
    return receivesPreVote;
  }

  /** Whether the node has started a pre-vote in its present term. */
  boolean inPreVote() {
    return inPreVote;
  }

  /** Whether a message that this step sends is the request or the reply of a pre-vote. */
  public boolean isPreVote(ProgramMessage sent) {
    return sent.type() == ProgramMessage.Type.VOTE
        ? startsPreVote
        : sent.type() == ProgramMessage.Type.VOTE_REPLY && receivesPreVote;
  }

  /**
   * How far a follower knows, after it has accepted a request, that its log equals the leader's.
   * That includes committed entries, and those of the leader's term.
   */
  long verifiedIndex() {
    HostedNode node = transition.after();
    ProgramMessage request = transition.input().message();
    long known = node.state().end().term() == node.term() ? node.log().size() : node.committed();
    return Math.max(known, request == null ? 0 : request.lastIndex());
  }
}
