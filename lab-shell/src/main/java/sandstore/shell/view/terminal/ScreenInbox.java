// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * The queue of messages to the thread of a view. Thread-safe; a sender never waits for the view.
 */
final class ScreenInbox {
  /** If the view stalls, it loses the oldest output beyond this number of messages. */
  private static final int CAPACITY = 10_000;

  private final Queue<ScreenMessage> messages = new ArrayDeque<>();
  private final Consumer<ScreenMessage> afterClose;
  private boolean closed;

  /** The consumer gets the messages that come after the view, on the threads of their senders. */
  ScreenInbox(Consumer<ScreenMessage> afterClose) {
    this.afterClose = afterClose;
  }

  void send(ScreenMessage message) {
    if (!offer(message)) {
      afterClose.accept(message);
    }
  }

  private synchronized boolean offer(ScreenMessage message) {
    if (messages.size() >= CAPACITY) {
      messages.stream()
          .filter(ScreenMessage.Output.class::isInstance)
          .findFirst()
          .ifPresent(messages::remove);
    }
    return !closed && messages.add(message);
  }

  /** Removes all messages, and returns them in their order. */
  synchronized List<ScreenMessage> take() {
    List<ScreenMessage> all = List.copyOf(messages);
    messages.clear();
    return all;
  }

  /** Closes the inbox unless messages wait. Returns whether it is closed. */
  synchronized boolean closeIfEmpty() {
    closed = messages.isEmpty();
    return closed;
  }
}
