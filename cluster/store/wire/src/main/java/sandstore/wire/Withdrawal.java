// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

import sandstore.proto.Failure;
import sandstore.proto.OpenSession;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;

/**
 * A log entry that changes no file, and has the session and the sequence number of a request. The
 * state machine applies only the first entry with these ids, and repeats its answer for all others.
 * So after a withdrawal, the request has happened already, or it never will.
 *
 * <p>The entry is an {@code OpenSession} within a session. Every release refuses that and stores
 * the refusal, so a withdrawal needs no format of the home.
 */
public final class Withdrawal {
  /** The stored answer. It is part of the replicated state, so it cannot change. */
  public static final String ANSWER = "not an operation within a session";

  private Withdrawal() {}

  /** Returns the withdrawal of a request that has its ids. */
  public static Operation of(Operation request) {
    String name = "of request " + request.getSequence() + " of session " + request.getSession();
    return Operation.newBuilder()
        .setSession(request.getSession())
        .setSequence(request.getSequence())
        .setAcknowledgedBelow(request.getAcknowledgedBelow())
        .setOpenSession(OpenSession.newBuilder().setClient(name))
        .build();
  }

  public static boolean isOne(Operation operation) {
    return operation.hasOpenSession() && operation.getSession() != 0;
  }

  /** Whether the withdrawal was applied before its request. */
  public static boolean cameFirst(OperationResult result) {
    return result.getFailure().getCode() == Failure.Code.BAD_REQUEST
        && result.getFailure().getMessage().equals(ANSWER);
  }
}
