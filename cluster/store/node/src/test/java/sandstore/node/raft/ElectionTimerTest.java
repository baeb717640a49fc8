package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import sandstore.wire.settings.Timing;

class ElectionTimerTest {
  private double chance = 0;
  private final ElectionTimer clock = new ElectionTimer(Timing.DEFAULT, () -> chance, 0);

  @Test
  void countsFromTheLastSignOfTheLeader() {
    assertThat(clock.hasExpired(100, 100, true)).isFalse();
    assertThat(clock.hasExpired(1050, 500, true)).isFalse();
    assertThat(clock.hasExpired(1499, 500, true)).isFalse();
    assertThat(clock.hasExpired(1500, 500, true)).isTrue();
  }

  @Test
  void waitsAtMostFortyPercentLonger() {
    chance = 0.999;
    clock.onTerm(1, 0);
    clock.hasExpired(100, 100, true);

    assertThat(clock.hasExpired(1498, 100, true)).isFalse();
    assertThat(clock.hasExpired(1500, 100, true)).isTrue();
  }

  @Test
  void retriesSoonAndThenAfterAFullTimeout() {
    clock.hasExpired(100, 100, true);

    assertThat(clock.hasExpired(1100, 100, false)).isTrue();
    assertThat(clock.hasExpired(1349, 100, false)).isFalse();
    assertThat(clock.hasExpired(1350, 100, false)).isTrue();
    assertThat(clock.hasExpired(2349, 100, false)).isFalse();
    assertThat(clock.hasExpired(2350, 100, false)).isTrue();
  }

  @Test
  void aContactBetweenRetriesResetsTheTimer() {
    clock.hasExpired(100, 100, true);
    clock.hasExpired(1100, 100, false);

    assertThat(clock.hasExpired(1350, 1200, true)).isFalse();
    assertThat(clock.hasExpired(2200, 1200, true)).isTrue();
    assertThat(clock.hasExpired(2450, 1200, true)).isTrue();
  }

  @Test
  void waitsAfterItGrantedAPreVote() {
    clock.hasExpired(100, 100, true);
    clock.onPreVoteGranted(1090);

    assertThat(clock.hasExpired(1339, 100, false)).isFalse();
    clock.onPreVoteGranted(1090);
    assertThat(clock.hasExpired(1340, 100, false)).isTrue();
  }

  @Test
  void anEarlyPreVoteDoesNotShortenTheTimeout() {
    clock.hasExpired(100, 100, true);
    clock.onPreVoteGranted(200);

    assertThat(clock.hasExpired(1099, 100, true)).isFalse();
    assertThat(clock.hasExpired(1100, 100, true)).isTrue();
  }

  @Test
  void isPatientUntilALeaderWasSeen() {
    assertThat(clock.hasExpired(2999, 0, false)).isFalse();
    assertThat(clock.hasExpired(3000, 0, false)).isTrue();
    assertThat(clock.hasExpired(3749, 0, false)).isFalse();
    assertThat(clock.hasExpired(3750, 0, false)).isTrue();
  }

  @Test
  void isNotPatientForEver() {
    clock.hasExpired(6001, 5900, false);

    assertThat(clock.hasExpired(6899, 5900, false)).isFalse();
    assertThat(clock.hasExpired(6900, 5900, false)).isTrue();
  }

  @Test
  void keepsItsReportedTimeoutUntilTheTermChanges() {
    chance = 0.5;
    clock.onTerm(1, 0);
    clock.hasExpired(100, 100, true);
    chance = 0;
    assertThat(clock.hasExpired(1699, 500, true)).isFalse();
    assertThat(clock.hasExpired(1700, 500, true)).isTrue();
    assertThat(clock.ownTimeoutMillis()).isEqualTo(1200);
    clock.onTerm(2, 2000);
    assertThat(clock.hasExpired(3099, 1900, true))
        .as("the last contact came before the draw")
        .isFalse();
    assertThat(clock.ownTimeoutMillis()).isEqualTo(1000);
  }
}
