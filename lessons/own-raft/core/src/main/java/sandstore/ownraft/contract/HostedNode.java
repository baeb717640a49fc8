// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.rules.PeerRole;
import sandstore.wire.part.ProgramException;

/**
 * A node's state, and what its host has observed since the node started. Immutable.
 *
 * @param leader the leader of the node's term, if the node has heard it; otherwise empty
 * @param committed the highest commit index so far. By the paper's rule, a delayed request can
 *     lower the program's own number
 */
public record HostedNode(
    String name, List<String> nodes, ProgramState state, String leader, long committed) {
  /** A node that has just started. */
  public static HostedNode started(String name, List<String> nodes, ProgramState state) {
    return new HostedNode(name, nodes, state, "", 0);
  }

  /**
   * Lets the program handle an input.
   *
   * @throws ProgramException if the program breaks the contract
   */
  public Transition step(RaftProgram program, ProgramInput input) throws InterruptedException {
    if (input.kind() == ProgramInput.Kind.RESTART) {
      return new Transition(
          this, input, started(name, nodes, program.restart(request(input))), List.of());
    }
    if (input.kind() == ProgramInput.Kind.KILL) {
      program.kill(name);
      return new Transition(this, input, this, List.of());
    }
    RaftProgram.Answer answer = program.step(request(input));
    ProgramState next = answer.state();
    var after =
        new HostedNode(
            name,
            nodes,
            next,
            leaderAfter(input.message(), next),
            Math.max(committed, next.memory().commitIndex()));
    return new Transition(this, input, after, answer.messages());
  }

  private String leaderAfter(@Nullable ProgramMessage message, ProgramState next) {
    if (next.memory().role() != PeerRole.FOLLOWER) {
      return next.memory().role() == PeerRole.LEADER ? name : "";
    }
    if (message != null
        && message.type() == ProgramMessage.Type.APPEND
        && message.term() == next.term()) {
      return message.from();
    }
    return next.term() == term() && !leads() ? leader : "";
  }

  /** What the program reads for this input. */
  public RaftProgram.Request request(ProgramInput input) {
    return new RaftProgram.Request(name, nodes, state, input);
  }

  public long term() {
    return state.term();
  }

  public List<ProgramEntry> log() {
    return state.log();
  }

  public PeerRole role() {
    return state.memory().role();
  }

  public boolean leads() {
    return role() == PeerRole.LEADER;
  }

  /** The smallest number that is more than half of the nodes. */
  public int majority() {
    return nodes.size() / 2 + 1;
  }
}
