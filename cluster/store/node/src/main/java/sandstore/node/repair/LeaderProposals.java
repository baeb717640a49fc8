// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import sandstore.node.journal.Journal;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.SiteMap;

/**
 * Proposes the idempotent operations of repair.
 *
 * @param clock the wall clock, in milliseconds since 1970
 * @param sites the state machine judges each change of replicas by them
 * @param callbacks completes the futures, because the thread that applies the log must not block
 */
record LeaderProposals(
    Journal journal, LongSupplier clock, Supplier<SiteMap> sites, Executor callbacks) {
  /**
   * The future fails if the state machine refuses the operation, or as {@link Journal#propose}
   * does.
   */
  CompletableFuture<Journal.Outcome> propose(Operation.Builder operation) {
    if (operation.hasReplaceReplicas()) {
      operation.addAllSites(sites.get().groups().sites());
    }
    return journal
        .propose(operation.setAtMillis(clock.getAsLong()).build())
        .thenApplyAsync(
            outcome -> {
              OperationResult result = outcome.result();
              if (result.hasFailure()) {
                throw new DefiniteFailure(result.getFailure());
              }
              return outcome;
            },
            callbacks);
  }
}
