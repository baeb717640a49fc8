// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import java.util.List;
import java.util.Optional;

/** One step of one node. */
public record Transition(
    HostedNode before, ProgramInput input, HostedNode after, List<ProgramMessage> messages) {
  public String node() {
    return after.name();
  }

  /** The number of entries at the start of the log that the step left unchanged. */
  public int keptEntries() {
    return ProgramEntry.commonPrefix(before.log(), after.log());
  }

  /** The message that arrived, if it has this type. */
  public Optional<ProgramMessage> received(ProgramMessage.Type type) {
    return Optional.ofNullable(input.message()).filter(message -> message.type() == type);
  }

  /** The reply to the request that arrived, if the step sent one. */
  public Optional<ProgramMessage> reply() {
    ProgramMessage request = input.message();
    for (ProgramMessage message : messages) {
      if (request != null && message.answers(request)) {
        return Optional.of(message);
      }
    }
    return Optional.empty();
  }

  /**
   * The node that got this node's vote in this step. A granted vote counts even if it was not
   * saved.
   */
  public Optional<String> vote() {
    if (input.kind() == ProgramInput.Kind.TIMEOUT
        && after.state().votedFor().equals(node())
        && after.term() > before.term()) {
      return Optional.of(node());
    }
    return reply()
        .filter(reply -> reply.type() == ProgramMessage.Type.VOTE_REPLY && reply.accepted())
        .map(ProgramMessage::to);
  }

  /** Whether the node received an AppendEntries of its present term. */
  public boolean heardLeader() {
    return received(ProgramMessage.Type.APPEND)
        .filter(request -> request.term() == after.term())
        .isPresent();
  }

  /** Whether the node leads a term that it did not lead before the step. */
  public boolean won() {
    return after.leads() && (!before.leads() || before.term() != after.term());
  }

  /** What the program wrote. */
  public RaftProgram.Answer answer() {
    return new RaftProgram.Answer(after.state(), messages);
  }
}
