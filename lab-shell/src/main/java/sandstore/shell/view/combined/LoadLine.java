// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import sandstore.lab.card.Card;
import sandstore.lab.event.EventMemory;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.ChunkSentences;
import sandstore.proto.LatencyMeasured;
import sandstore.proto.LoadMeasured;
import sandstore.shell.view.Moment;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/**
 * Draws what the simulated users of the command {@code users} achieve, while they run. Beside a
 * card, it also draws the last two results of {@code bench}.
 */
final class LoadLine {
  private static final int SECONDS = 20;
  private static final long STALE_MILLIS = 3_000;
  private static final String BARS = "▁▂▃▄▅▆▇█";
  private static final EventMemory<Queue<LabEvent>> MEASURED =
      new EventMemory<>(
          () -> EvictingQueue.create(SECONDS),
          (seconds, at) -> {
            if (at.event().hasLoadMeasured()) {
              seconds.add(at);
            }
          });

  private final List<LoadMeasured> seconds;

  private final List<LatencyMeasured> measured;

  LoadLine(Moment moment, Card card) {
    measured = card.isEmpty() ? List.of() : moment.view().operations().measured();
    List<LabEvent> events = MEASURED.read(moment, List::copyOf);
    boolean running =
        !events.isEmpty()
            && moment.ageMillis(Objects.requireNonNull(Iterables.getLast(events)).receivedNanos())
                < STALE_MILLIS;
    seconds =
        running ? events.stream().map(at -> at.event().getLoadMeasured()).toList() : List.of();
  }

  int rows() {
    return measured.size() + (seconds.isEmpty() ? 0 : 1);
  }

  void draw(Canvas canvas) {
    long worst = measured.stream().mapToLong(LatencyMeasured::getP99Micros).reduce(1, Math::max);
    for (int y = 0; y < measured.size(); y++) {
      int x =
          canvas.text(1, y, "%-58s".formatted(ChunkSentences.latency(measured.get(y))), Ink.PLAIN);
      int room = Math.max(1, canvas.width() - x - 1);
      canvas.text(
          x,
          y,
          "█".repeat((int) Math.max(1, measured.get(y).getP99Micros() * room / worst)),
          Ink.WARN);
    }
    drawUsers(canvas.rows(measured.size(), 1));
  }

  private void drawUsers(Canvas line) {
    if (seconds.isEmpty()) {
      return;
    }
    LoadMeasured now = seconds.get(seconds.size() - 1);
    int x =
        line.text(
            1,
            0,
            "users: %3s attempts/s, %3s retrying, %3s OK/s  "
                .formatted(now.getAttempts(), now.getRetrying(), now.getOk()),
            now.getRetrying() > 0 ? Ink.WARN : Ink.PLAIN);
    int most = seconds.stream().mapToInt(LoadMeasured::getOk).reduce(1, Math::max);
    for (LoadMeasured second : seconds) {
      line.put(
          x++,
          0,
          second.getOk() == 0 ? '·' : BARS.charAt(second.getOk() * (BARS.length() - 1) / most),
          second.getOk() == 0 ? Ink.BAD : Ink.GOOD);
    }
  }
}
