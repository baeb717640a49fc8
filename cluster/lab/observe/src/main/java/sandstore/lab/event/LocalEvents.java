package sandstore.lab.event;

import sandstore.lab.view.RoundTrips;
import sandstore.proto.Event;
import sandstore.wire.NodeId;

/** Reports the events of this process, as {@code lab} or as {@code client}. */
public final class LocalEvents {
  private final NodeId source;
  private final EventFeed feed;
  private long sequence;

  public LocalEvents(NodeId source, EventFeed feed) {
    this.source = source;
    this.feed = feed;
  }

  NodeId source() {
    return source;
  }

  /** Counts with the newest view. */
  RoundTrips roundTrips() {
    return new RoundTrips(feed.view(), source);
  }

  /** Adds source, sequence and times to the event, and submits it. Set only its kind. */
  public synchronized void report(Event.Builder event) {
    feed.submit(
        event
            .setNode(source.name())
            .setIncarnation(1)
            .setSequence(++sequence)
            .setNanos(System.nanoTime())
            .setAtMillis(System.currentTimeMillis())
            .build());
  }
}
