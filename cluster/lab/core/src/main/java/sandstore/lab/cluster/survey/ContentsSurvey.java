// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.survey;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import sandstore.lab.cluster.control.NodeCalls;
import sandstore.lab.event.ChunkEvents;
import sandstore.lab.event.EventFeed;
import sandstore.lab.event.LocalEvents;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.LogTerms;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.StoreContents;
import sandstore.proto.ContentsSurveyed;
import sandstore.proto.Event;
import sandstore.proto.Role;
import sandstore.wire.transport.DaemonThreads;

/**
 * Surveys the nodes after each change, from the first view until the cluster stops. Thread-safe.
 */
public final class ContentsSurvey implements AutoCloseable {
  private static final long POLL_MILLIS = 500;
  private static final long SMALL_STORE_COPIES = 10_000;

  /** A large store is read less often. Between two surveys, the views follow the events. */
  private static final Duration PAUSE_PER_CHUNK = Duration.ofMillis(2);

  private static final Duration FOLD_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration TOO_LARGE_PAUSE = Duration.ofMinutes(10);

  private final EventFeed feed;
  private final LocalEvents events;
  private final NodeCalls calls;
  private final AtomicBoolean started = new AtomicBoolean();
  private volatile @Nullable Thread thread;
  private final AtomicBoolean urgent = new AtomicBoolean();
  private volatile boolean closed;
  private volatile boolean outdated = true;
  private volatile long dueNanos = System.nanoTime();

  /** The sum of the reported surveys. The view may not have the newest one yet. */
  private volatile StoreContents reported = StoreContents.NONE;

  public ContentsSurvey(EventFeed feed, LocalEvents events, NodeCalls calls) {
    this.feed = feed;
    this.events = events;
    this.calls = calls;
  }

  /** Notes whether an event calls for another survey. It never blocks. */
  public void onEvent(Event event) {
    if (event.hasNodeState()) {
      skipPause(); // no event lists the chunks of a node that has started
    }
    if (event.hasNodeState()
        || event.hasApplied()
        || event.hasEntriesAppended()
        || event.hasRoleChanged()
        || event.hasNodeResumed()
        || ChunkEvents.changesPlacement(event)) {
      outdated = true;
    }
  }

  /** Lets the next survey begin at once, for a reader that lacks the events since the last one. */
  public void skipPause() {
    urgent.set(true);
  }

  /** Starts the surveys in the background, unless they run already. */
  public void start() {
    if (!started.getAndSet(true)) {
      Thread surveying = new DaemonThreads("survey").newThread(this::repeat);
      thread = surveying;
      surveying.start();
    }
  }

  /**
   * Like {@link #start}, and waits until the view has a current survey. A node that does not answer
   * delays it by 5 s.
   */
  public void refresh() {
    readNow();
    start();
  }

  /** Like {@link #refresh}, without later surveys. */
  public void readNow() {
    surveyIfOutdated();
    feed.settle(FOLD_TIMEOUT);
  }

  /**
   * Makes one survey of a small store in the background, so that events and recordings can name its
   * older files without a view.
   */
  public void readOnceIfSmall() {
    long copies = feed.view().nodes().values().stream().mapToLong(NodeView::chunks).sum();
    if (copies > 0 && copies <= SMALL_STORE_COPIES) {
      new DaemonThreads("first-survey").newThread(this::readOnce).start();
    }
  }

  private void readOnce() {
    try {
      if (feed.await(view -> closed || metadataSource(view).isPresent(), FOLD_TIMEOUT) && !closed) {
        surveyIfOutdated();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void repeat() {
    try {
      while (!closed) {
        if (urgent.getAndSet(false) || System.nanoTime() - dueNanos >= 0) {
          surveyIfOutdated();
        }
        Thread.sleep(POLL_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void surveyIfOutdated() {
    if (!outdated) {
      return;
    }
    outdated = false;
    ClusterView view = feed.view();
    NodeView source = metadataSource(view).orElse(null);
    if (source == null) {
      return;
    }
    SurveyResult result = new SurveyResult(view, source.id(), calls);
    if (result.needsRepeat()) {
      outdated = true;
    }
    if (result.hasMetadata() && !closed) {
      ContentsSurveyed changes = result.differencesFrom(reported);
      reported = reported.plus(changes);
      events.report(Event.newBuilder().setContentsSurveyed(changes));
      Duration pause =
          changes.getStamp().getTooLarge()
              ? TOO_LARGE_PAUSE
              : PAUSE_PER_CHUNK.multipliedBy(reported.chunks().size());
      dueNanos = System.nanoTime() + pause.toNanos();
    }
  }

  /**
   * The leader, once it has applied an entry of its term. Otherwise a node that is not behind any
   * known state, because files would seem to disappear.
   */
  private Optional<NodeView> metadataSource(ClusterView view) {
    long newest =
        view.nodes().values().stream()
            .mapToLong(NodeView::appliedIndex)
            .reduce(Math.max(1, reported.stamp().getAppliedIndex()), Math::max);
    return view.leader()
        .filter(node ->
            node.role() != Role.LEADER
                || LogTerms.termAt(node.terms(), node.appliedIndex()) == node.term())
        .or(() ->
            view.running().stream().filter(node -> node.appliedIndex() >= newest).findFirst());
  }

  @Override
  public void close() {
    closed = true;
    Thread surveying = thread;
    if (surveying != null) {
      surveying.interrupt();
    }
  }
}
