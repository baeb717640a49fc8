// SPDX-License-Identifier: Apache-2.0
package sandstore.rules;

import java.util.Arrays;
import java.util.Optional;

/** The requests that the rules explain. */
public enum RequestKind {
  PRE_VOTE("PreVote"),
  VOTE("RequestVote"),
  APPEND("AppendEntries"),
  HEARTBEAT("Heartbeat"),
  SNAPSHOT("InstallSnapshot"),
  TIMEOUT_NOW("TimeoutNow");

  private final String rpc;

  RequestKind(String rpc) {
    this.rpc = rpc;
  }

  /** The name that the lab shows. */
  public String rpc() {
    return rpc;
  }

  /** Finds a kind by the name that the lab shows; empty for other RPCs. */
  public static Optional<RequestKind> named(String rpc) {
    return Arrays.stream(values()).filter(kind -> kind.rpc.equals(rpc)).findFirst();
  }

  /** Whether it asks for a vote or a pre-vote. */
  public boolean isElection() {
    return this == PRE_VOTE || this == VOTE;
  }
}
