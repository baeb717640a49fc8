package sandstore.client.internal.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import sandstore.proto.Failure;
import sandstore.proto.Shortage;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.GoldenFile;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.settings.Backoff;

/** Traces: attempts go in on the left, what the client does next comes out on the right. */
class AttemptHistoryTest {
  @TestFactory
  List<DynamicTest> scenarios() throws IOException {
    return GoldenFile.playAll("attempts", AttemptHistoryTest::trace);
  }

  @Test
  void aTimeoutAfterRefusalsSaysThatNothingWasProposed() {
    AttemptHistory history = new AttemptHistory(true, false);
    history.failed(failure("NO_LEADER"));
    assertThat(history.timedOut("1 s")).hasMessageContaining("nothing was changed");
  }

  @Test
  void aShortageStopsForTwoRewritesAndAnUnknownOutcomeStaysUnknown() {
    Shortage shortage = Shortage.newBuilder().addNodes("node2").build();
    var refusal =
        new DefiniteFailure(
            Failure.newBuilder()
                .setCode(Failure.Code.INSUFFICIENT_REPLICAS)
                .setShortage(shortage)
                .build());
    AttemptHistory history = new AttemptHistory(true, false);
    history.abandoned(true);
    for (int attempt = 1; attempt <= 3; attempt++) {
      assertThat(history.failed(refusal)).isEqualTo(AttemptHistory.Next.STOP);
      assertThat(history.shortage())
          .isEqualTo(attempt < 3 ? Optional.of(shortage) : Optional.empty());
      assertThat(history.finalFailure()).isInstanceOf(UnknownOutcome.class);
    }
  }

  @Test
  @DisplayName("pauses double, and stay short while an election is going on")
  void pauses() {
    AttemptHistory silent = new AttemptHistory(true, false);
    AttemptHistory leaderless = new AttemptHistory(true, false);
    StringBuilder pauses = new StringBuilder();
    for (int i = 0; i < 7; i++) {
      silent.failed(failure("TIMEOUT"));
      leaderless.failed(failure("NO_LEADER"));
      pauses.append(silent.pause(Backoff.JITTER, 0).toMillis()).append('/');
      pauses.append(leaderless.pause(Backoff.JITTER, 0).toMillis()).append(' ');
    }
    assertThat(pauses.toString())
        .isEqualTo("50/50 100/100 200/100 400/100 800/100 1000/100 1000/100 ");
    leaderless.failed(failure("UNREACHABLE"));
    assertThat(leaderless.pause(Backoff.JITTER, 0)).isEqualTo(Duration.ofMillis(100));
    leaderless.failed(failure("NOT_LEADER"));
    leaderless.failed(failure("UNREACHABLE"));
    assertThat(leaderless.pause(Backoff.JITTER, 0)).isEqualTo(Duration.ofMillis(100));
    leaderless.failed(failure("TIMEOUT"));
    assertThat(leaderless.pause(Backoff.JITTER, 0)).isEqualTo(Duration.ofSeconds(1));
    assertThat(silent.pause(Backoff.JITTER, 0.999))
        .isBetween(Duration.ofMillis(500), Duration.ofMillis(501));
  }

  /**
   * The first line is {@code read}, {@code write} or {@code write at one node}. Failed attempts
   * follow.
   */
  private static String trace(String input) {
    var attemptHistory =
        new AttemptHistory(input.startsWith("write"), input.contains("at one node"));
    StringBuilder out = new StringBuilder();
    for (String attempt : input.lines().skip(1).toList()) {
      AttemptHistory.Next next = attemptHistory.failed(failure(attempt));
      out.append(String.format("%-20s -> %s", attempt, next));
      if (next == AttemptHistory.Next.STOP) {
        return out.append(", ").append(kind(attemptHistory.finalFailure())).append('\n').toString();
      }
      out.append(attemptHistory.mayHaveHappened() ? ", may have happened\n" : "\n");
    }
    return out.append(
            String.format("%-20s -> %s%n", "time is up", kind(attemptHistory.timedOut("1 s"))))
        .toString();
  }

  private static String kind(StoreException e) {
    return (e.failure().getDefinite() ? "definite " : "unknown ") + e.code();
  }

  /** {@code CODE [leader]}, definite; unknown with a question mark after the code. */
  private static StoreException failure(String text) {
    String[] words = text.split(" ", -1);
    return StoreException.of(
        Failure.newBuilder()
            .setCode(Failure.Code.valueOf(words[0].replace("?", "")))
            .setDefinite(!words[0].endsWith("?"))
            .setLeader(words.length > 1 ? words[1] : "")
            .build());
  }

  @Test
  void whileSteppingAnElectionGetsFewRetries() {
    AttemptHistory stepped = new AttemptHistory(true, false);
    stepped.failed(new DefiniteFailure(Failure.Code.UNREACHABLE, "not up"));
    assertThat(stepped.pauseWhileStepping(Backoff.JITTER, 0, Duration.ofSeconds(10))).hasMillis(50);
    stepped.failed(new DefiniteFailure(Failure.Code.NO_LEADER, "no leader"));
    assertThat(stepped.pauseWhileStepping(Backoff.JITTER, 0, Duration.ofSeconds(10))).hasSeconds(1);
    assertThat(stepped.pauseWhileStepping(Backoff.JITTER, 0, Duration.ofSeconds(1))).hasMillis(250);
  }
}
