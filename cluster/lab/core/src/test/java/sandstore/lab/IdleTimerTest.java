package sandstore.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class IdleTimerTest {
  private final AtomicLong now = new AtomicLong();
  private final IdleTimer idleTimer = new IdleTimer(now::get);

  @Test
  void beginsWhenTheLastCommandEnds() {
    now.set(5);
    assertThat(idleTimer.idleTime()).isEqualTo(Duration.ofNanos(5));
    idleTimer.commandStarted();
    idleTimer.commandStarted();
    now.set(100);
    idleTimer.commandEnded();
    now.set(200);
    assertThat(idleTimer.idleTime()).isEqualTo(Duration.ZERO);
    idleTimer.commandEnded();
    now.set(230);
    assertThat(idleTimer.idleTime()).isEqualTo(Duration.ofNanos(30));
  }
}
