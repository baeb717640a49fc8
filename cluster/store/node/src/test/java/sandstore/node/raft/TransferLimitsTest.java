package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy over links of all kinds, with time that only counts. */
final class TransferLimitsTest {
  private static final long SNAPSHOT_BYTES = 20 << 20;

  /** How long the copy takes. */
  private static Duration copy(Duration roundTrip, long bytesPerSecond, double loss) {
    Random chance = new Random(1);
    TransferLimits limits = new TransferLimits(512 << 10);
    Duration total = Duration.ZERO;
    for (long at = 0; at < SNAPSHOT_BYTES; ) {
      int bytes = limits.bytes();
      Duration took = roundTrip.plusMillis(1000L * bytes / bytesPerSecond);
      if (took.compareTo(limits.timeout()) > 0 || chance.nextDouble() < loss) {
        total = total.plus(limits.timeout());
        limits.timedOut(bytes);
      } else {
        total = total.plus(took);
        limits.arrived(bytes, took);
        at += bytes;
      }
      assertThat(total).isLessThan(Duration.ofHours(2));
    }
    return total;
  }

  @Test
  void aQuickLinkCarriesLargePieces() {
    assertThat(copy(Duration.ofMillis(2), 100 << 20, 0)).isLessThan(Duration.ofSeconds(1));
  }

  @Test
  void aDistantPeerCostsARoundTripForEachLargePiece() {
    assertThat(copy(Duration.ofMillis(1800), 100 << 20, 0)).isLessThan(Duration.ofSeconds(100));
  }

  @Test
  void aThinLinkIsUsedWell() {
    Duration atBest = Duration.ofSeconds(SNAPSHOT_BYTES / (64 << 10));
    assertThat(copy(Duration.ofMillis(20), 64 << 10, 0)).isLessThan(atBest.multipliedBy(2));
  }

  @ParameterizedTest
  @ValueSource(ints = {128_000, 250_000, 1_000_000})
  void noPieceDelaysAHeartbeatMuchLongerThanTheTarget(int bytesPerSecond) {
    TransferLimits limits = new TransferLimits(512 << 10);
    for (int piece = 0; piece < 20; piece++) {
      Duration onLink = Duration.ofMillis(1000L * limits.bytes() / bytesPerSecond);
      assertThat(onLink).isLessThan(TransferLimits.TARGET_DELAY.multipliedBy(2));
      limits.arrived(limits.bytes(), onLink.plusMillis(30));
    }
  }

  @Test
  void piecesGrowAgainAfterThePeerHasMovedAway() {
    TransferLimits limits = new TransferLimits(512 << 10);
    for (int piece = 0; piece < 40; piece++) {
      limits.arrived(limits.bytes(), Duration.ofMillis(piece < 10 ? 1 : 800));
    }
    assertThat(limits.bytes()).isEqualTo(512 << 10);
  }

  @Test
  void lostMessagesDoNotMakePiecesSmall() {
    assertThat(copy(Duration.ofMillis(20), 100 << 20, 0.36)).isLessThan(Duration.ofMinutes(2));
  }
}
