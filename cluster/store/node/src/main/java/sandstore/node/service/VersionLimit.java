// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import sandstore.node.journal.Journal;
import sandstore.node.journal.UnsafeSwitches;
import sandstore.node.metadata.Namespace;
import sandstore.proto.Failure;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;
import sandstore.wire.ChangedPaths;
import sandstore.wire.Withdrawal;
import sandstore.wire.chunk.StoragePolicy;

/**
 * Refuses a change that would delete a version in a folder that retains all versions, such as a
 * bucket with versioning. Thread-safe.
 *
 * <p>The state machine deletes the oldest version at the limit, and old log entries depend on that.
 * So the leader checks before it proposes:
 *
 * <ul>
 *   <li>Each proposal adds at most one version to a file. If all running proposals together cannot
 *       reach the limit, the change is proposed at once.
 *   <li>Otherwise the change waits for those with overlapping paths, and has a dry run on the
 *       newest state.
 *   <li>A {@link Withdrawal} takes the place of a refused change. So the refusal is final, and the
 *       retry of a change that has happened gets its first answer.
 * </ul>
 */
final class VersionLimit {
  private final UnsafeSwitches switches;
  private final Journal journal;
  private final Executor dryRuns;
  private final Set<Proposal> running = new HashSet<>();
  private long proposals;

  private record Proposal(long number, ChangedPaths paths, CompletableFuture<Void> ended) {}

  VersionLimit(UnsafeSwitches switches, Executor dryRuns) {
    this.switches = switches;
    this.journal = switches.journal();
    this.dryRuns = dryRuns;
  }

  /** Like {@link Journal#propose}. The operation has its time and its format. */
  CompletableFuture<Journal.Outcome> propose(Operation operation) {
    if (operation.getFormat() < StoragePolicy.FORMAT || !journal.leads()) {
      return switches.propose(operation);
    }
    ChangedPaths paths = ChangedPaths.of(operation);
    if (paths.prefixes().isEmpty() || operation.getSession() == 0) {
      return switches.propose(operation);
    }
    Proposal proposal;
    int others;
    synchronized (running) {
      others = running.size();
      proposal = new Proposal(proposals++, paths, new CompletableFuture<>());
      running.add(proposal);
    }
    return failSafe(() ->
            isFarFromLimit(paths, others)
                ? switches.propose(operation)
                : afterEarlier(proposal, operation))
        .whenComplete((outcome, failure) -> {
          synchronized (running) {
            running.remove(proposal);
          }
          proposal.ended().complete(null);
        });
  }

  private boolean isFarFromLimit(ChangedPaths paths, int others) {
    return journal.isCaughtUpLeader()
        && journal.readLocal().namespace().mostOlderVersions(paths) + others
            < StoragePolicy.MAX_VERSIONS;
  }

  private static <T> CompletableFuture<T> failSafe(Supplier<CompletableFuture<T>> start) {
    try {
      return start.get();
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletableFuture<Journal.Outcome> afterEarlier(Proposal own, Operation operation) {
    CompletableFuture<?>[] earlier;
    synchronized (running) {
      earlier =
          running.stream()
              .filter(other -> other.number() < own.number() && other.paths().overlap(own.paths()))
              .map(Proposal::ended)
              .toArray(CompletableFuture<?>[]::new);
    }
    return CompletableFuture.allOf(earlier)
        .thenComposeAsync(
            all ->
                journal.isCaughtUpLeader()
                    ? CompletableFuture.completedFuture(journal.readLocal())
                    : switches.readLinearizable(),
            dryRuns)
        .thenComposeAsync(now -> proposeChecked(operation, now.namespace()), dryRuns);
  }

  private CompletableFuture<Journal.Outcome> proposeChecked(Operation operation, Namespace now) {
    Optional<String> full = now.overflowingFile(operation);
    if (full.isEmpty()) {
      return switches.propose(operation);
    }
    return switches
        .propose(
            operation.toBuilder().setOpenSession(Withdrawal.of(operation).getOpenSession()).build())
        .thenApply(outcome ->
            Withdrawal.cameFirst(outcome.result())
                ? new Journal.Outcome(refusal(full.get()), outcome.index(), outcome.term())
                : outcome);
  }

  private static OperationResult refusal(String path) {
    String message =
        path
            + " has reached the limit of "
            + StoragePolicy.MAX_VERSIONS
            + " older versions; delete some of them first";
    return OperationResult.newBuilder()
        .setFailure(
            Failure.newBuilder()
                .setCode(Failure.Code.QUOTA_EXCEEDED)
                .setDefinite(true)
                .setMessage(message))
        .build();
  }
}
