// SPDX-License-Identifier: Apache-2.0
package sandstore.node;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.journal.Journal;
import sandstore.proto.NodeState;
import sandstore.wire.Channels;
import sandstore.wire.clock.ClockScheduler;
import sandstore.wire.transport.PeriodicTask;

/**
 * Hands leadership back to the home site, where the clients are. Raft itself does not care where
 * its leader is.
 */
final class LeaderReturn implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderReturn.class);
  private static final long EVERY_MILLIS = 500;

  private final NodeMetadata metadata;
  private final Channels channels;
  private final LongSupplier chosenTerm;
  private final HomeVoters voters = new HomeVoters();
  private final ClockScheduler thread;

  LeaderReturn(NodeMetadata metadata, Channels channels, LongSupplier chosenTerm) {
    this.thread = channels.clock().newScheduler("leader-return");
    this.metadata = metadata;
    this.channels = channels;
    this.chosenTerm = chosenTerm;
  }

  void start() {
    var unused =
        PeriodicTask.withFixedDelay(
            thread, this::tick, EVERY_MILLIS, EVERY_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    Journal journal = metadata.journal();
    try {
      if (journal.leads()) {
        NodeState.Builder state =
            NodeState.newBuilder().addAllMembers(metadata.membership().members());
        journal.describe(state);
        voters.observe(state.build(), channels.clock().nanos());
        voters
            .successor(channels.self(), channels.sites(), chosenTerm.getAsLong())
            .ifPresent(journal.group().orElseThrow()::transfer);
      }
    } catch (RuntimeException e) {
      LOG.warn("the transfer to the home site failed, and is tried again", e);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
