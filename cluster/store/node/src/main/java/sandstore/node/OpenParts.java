package sandstore.node;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The open parts of a node. Closes them in the reverse order of their opening. */
final class OpenParts implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OpenParts.class);

  private final Deque<AutoCloseable> parts = new ArrayDeque<>();

  private final Deque<AutoCloseable> outputs = new ConcurrentLinkedDeque<>();

  <T extends AutoCloseable> T add(T part) {
    parts.push(part);
    return part;
  }

  /** Adds a part through which others see the node: a socket or its events. It may close twice. */
  <T extends AutoCloseable> T addOutput(T part) {
    outputs.add(part);
    return add(part);
  }

  /** Closes only the outputs, the events first. To others, the node then looks as if killed. */
  void closeOutputs() {
    closeAll(outputs);
  }

  /** Closes all parts, also if some of them fail. */
  @Override
  public void close() {
    closeAll(parts);
  }

  private static void closeAll(Deque<AutoCloseable> open) {
    for (AutoCloseable part = open.poll(); part != null; part = open.poll()) {
      try {
        part.close();
      } catch (Exception e) {
        LOG.warn("failed to close {}", part, e);
      }
    }
  }
}
