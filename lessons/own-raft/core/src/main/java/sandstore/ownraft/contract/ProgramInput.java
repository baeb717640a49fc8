// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import org.jspecify.annotations.Nullable;

/**
 * What happens to a node in one step.
 *
 * @param id of a proposal; otherwise 0
 * @param message null unless a message arrives
 */
public record ProgramInput(Kind kind, long id, @Nullable ProgramMessage message) {
  /** The election timeout of a follower or candidate expires. */
  public static final ProgramInput TIMEOUT = new ProgramInput(Kind.TIMEOUT, 0, null);

  /** The heartbeat interval of a leader expires. */
  public static final ProgramInput HEARTBEAT = new ProgramInput(Kind.HEARTBEAT, 0, null);

  /** The node loses its memory. The program does not get this input. */
  public static final ProgramInput RESTART = new ProgramInput(Kind.RESTART, 0, null);

  /** The node ends, and does not start again. The program does not get this input. */
  public static final ProgramInput KILL = new ProgramInput(Kind.KILL, 0, null);

  /** The kinds of input. */
  public enum Kind {
    TIMEOUT,
    HEARTBEAT,
    PROPOSAL,
    MESSAGE,
    RESTART,
    KILL
  }

  /** Whether the program gets this input. */
  public boolean reachesProgram() {
    return kind != Kind.RESTART && kind != Kind.KILL;
  }

  /** A client asks a leader to append an entry with this id, which is above 0. */
  public static ProgramInput proposal(long id) {
    return new ProgramInput(Kind.PROPOSAL, id, null);
  }

  /** A message arrives. */
  public static ProgramInput of(ProgramMessage message) {
    return new ProgramInput(Kind.MESSAGE, 0, message);
  }
}
