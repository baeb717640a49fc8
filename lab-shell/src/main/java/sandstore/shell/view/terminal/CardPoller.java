// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import sandstore.lab.LabSession;
import sandstore.lab.card.Card;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.transport.PeriodicTask;

/**
 * Asks for the lesson's card on its own thread, so that a busy lesson delays no key and no frame.
 * Thread-safe.
 */
final class CardPoller implements AutoCloseable {
  private static final long PERIOD_MILLIS = 100;

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("view-lesson"));
  private final LabSession lab;
  private final ScreenInbox inbox;
  private Card sent = Card.NONE;

  CardPoller(LabSession lab, ScreenInbox inbox) {
    this.lab = lab;
    this.inbox = inbox;
  }

  /** Sends the present card before it returns, and then each change. */
  void start() {
    poll();
    var unused =
        PeriodicTask.withFixedDelay(
            thread, this::poll, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Sends the card if it has changed. The lock keeps an older card from following a newer one. */
  synchronized void poll() {
    Card card = lab.card();
    if (!card.equals(sent)) {
      sent = card;
      inbox.send(new ScreenMessage.CardChanged(card));
    }
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
