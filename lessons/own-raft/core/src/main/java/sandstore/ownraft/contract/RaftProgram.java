// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import java.util.List;
import sandstore.wire.part.ProgramException;

/** A Raft as a pure function. One instance can compute the steps of all nodes. */
public interface RaftProgram {
  /**
   * Everything that a step may depend on.
   *
   * @param nodes all nodes of the cluster, this one among them
   */
  record Request(String node, List<String> nodes, ProgramState state, ProgramInput input) {
    /** A search hashes each request, so this uses the hashes that the JSON strings have cached. */
    @Override
    public int hashCode() {
      ProgramMessage message = input.message();
      long hash =
          31L * node.hashCode() + (message == null ? input.id() : message.json().hashCode());
      hash =
          961 * hash
              + state.memory().json().hashCode()
              + 1_009 * state.term()
              + state.votedFor().hashCode();
      for (ProgramEntry entry : state.log()) {
        hash = 31 * hash + 101 * entry.term() + entry.id();
      }
      return Long.hashCode(7 * hash + nodes.size());
    }
  }

  /** The new state, and the messages to send after it is saved. */
  record Answer(ProgramState state, List<ProgramMessage> messages) {
    private static final int ENTRY_CHARACTERS = 20;

    /** About the length of its JSON. */
    public long characters() {
      long length = state.memory().json().length() + ENTRY_CHARACTERS * (state.log().size() + 3L);
      for (ProgramMessage message : messages) {
        length += message.json().length();
      }
      return length;
    }
  }

  /**
   * Computes one step.
   *
   * @throws ProgramException if the program breaks the contract
   */
  Answer step(Request request) throws InterruptedException;

  /** Returns the state of the node after a crash and a start. */
  default ProgramState restart(Request request) throws InterruptedException {
    ProgramState state = request.state();
    return new ProgramState(state.term(), state.votedFor(), state.log(), ProgramState.Memory.EMPTY);
  }

  /** Ends the node, if it has a process of its own. */
  default void kill(String node) throws InterruptedException {}

  /** What the program printed in its last step. The lines can contain control characters. */
  default List<String> standardError() {
    return List.of();
  }

  /** Ends the program, if it is a process. */
  default void close() {}
}
