// SPDX-License-Identifier: Apache-2.0
package sandstore.node.journal;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import sandstore.proto.NodeState;
import sandstore.proto.Role;

/**
 * Lease reads (Ongaro's thesis, section 6.4.1), for {@code unsafe readindex off}. A follower that
 * has answered the leader grants no pre-vote for one election timeout. So after a confirmed read,
 * the leader answers alone for a little less than that time.
 *
 * <p>The lease ends by the wall clock, or when its holder learns of a later term. A clock that
 * jumps back makes it too long. Thread-safe.
 */
public final class ReadLease {
  /** Leaves a tenth for clocks that run at different speeds. */
  private static final double SHARE_OF_TIMEOUT = 0.9;

  private record Lease(long term, long endMillis) {
    Lease later(Lease other) {
      return other.term > term || (other.term == term && other.endMillis > endMillis)
          ? other
          : this;
    }
  }

  private final LongSupplier clock;
  private final long lengthMillis;
  private final AtomicReference<Lease> lease = new AtomicReference<>(new Lease(-1, 0));

  /** The clock returns milliseconds since 1970. */
  public ReadLease(LongSupplier clock, Duration electionTimeout) {
    this.clock = clock;
    this.lengthMillis = (long) (SHARE_OF_TIMEOUT * electionTimeout.toMillis());
  }

  CompletableFuture<Journal.Reading> read(Journal journal) {
    NodeState.Builder state = NodeState.newBuilder();
    journal.describe(state);
    long now = clock.getAsLong();
    Lease held = Objects.requireNonNull(lease.get());
    Journal.Reading local = journal.readLocal();
    if (held.term() == state.getTerm()
        && now < held.endMillis()
        && local.appliedIndex() >= state.getCommitIndex()) {
      return CompletableFuture.completedFuture(
          new Journal.Reading(local.namespace(), local.appliedIndex(), 0, false));
    }
    return journal
        .readLinearizable()
        .thenApply(confirmed -> {
          if (state.getRole() == Role.LEADER) {
            lease.accumulateAndGet(new Lease(state.getTerm(), now + lengthMillis), Lease::later);
          }
          return confirmed;
        });
  }
}
