// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import com.google.common.primitives.Longs;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.Lab;
import sandstore.lab.card.Card;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.serve.WebPage.Permission;
import sandstore.shell.view.Moment;
import sandstore.shell.view.action.FreePaths;
import sandstore.shell.view.action.LabAction;
import sandstore.shell.view.action.LabActions;
import sandstore.shell.view.storage.ChunkRows;
import sandstore.wire.transport.DaemonThreads;

/**
 * Records the lab's cluster as frames, and sends them to the viewers. It makes each frame once. A
 * new cluster begins a new run. Each key has its own feed, because they see different contents.
 */
final class PageFeed implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PageFeed.class);
  private static final long HISTORY_BYTES = 32 << 20;
  private static final Duration POLL = Duration.ofMillis(200);
  private static final long BATCH_MILLIS = 20;

  /** Heartbeats alone are sent so much later, so that those of one round share a frame. */
  private static final Duration HEARTBEAT_WAIT =
      Duration.ofMillis(FrameWriter.SHARED_MILLIS - BATCH_MILLIS);

  private static final long LOADED_BATCH_MILLIS = 120;
  private static final long MILLIS_A_VIEWER = 2;
  private static final long CLOCK_NANOS = 1_000_000_000;

  final Broadcast viewers = new Broadcast();
  final JobOutput jobs = new JobOutput();
  private final Lab lab;
  private final Permission audience;
  private final LessonSection lesson;
  private final Thread thread = new DaemonThreads("web-feed").newThread(this::record);
  private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
  private FrameHistory history = new FrameHistory(HISTORY_BYTES);
  private FreePaths paths = new FreePaths();
  private FrameWriter writer = newWriter(System.nanoTime());
  private String run = UUID.randomUUID().toString();
  private @Nullable Cluster cluster;
  private Optional<PathRedactor> redactor;
  private long jobRepliesSent;
  private long clockSentNanos = System.nanoTime();
  private long lessonReadNanos = System.nanoTime() - POLL.toNanos();

  PageFeed(Lab lab, Permission audience) {
    this.lab = lab;
    this.audience = audience;
    redactor = newRedactor();
    lesson = new LessonSection(lab);
    advance();
    thread.start();
  }

  /** Only the acting key sees private contents. */
  private Optional<PathRedactor> newRedactor() {
    return audience == Permission.ACT
        ? Optional.empty()
        : Optional.of(
            new PathRedactor(List.of(lab.home()), List.of(lab.settings().workingFolder())));
  }

  private FrameWriter newWriter(long originNanos) {
    return new FrameWriter(originNanos, history, batch::writeBytes).with(new ActionSection(paths));
  }

  private void record() {
    try {
      while (true) {
        Optional<Cluster> watched = lab.cluster().filter(up -> viewers.size() > 0);
        watched.ifPresent(Cluster::keepLive);
        advance();
        Thread.sleep(
            watched.isEmpty()
                ? POLL.toMillis()
                : batchMillis(viewers.size(), writer.isUnderLoad()));
        if (watched.isPresent()) {
          EventTimeline events = watched.get().events();
          watched.get().await(view -> events.hasActivityAfter(writer.order()), HEARTBEAT_WAIT);
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.error("the web page no longer follows the cluster", e);
    }
  }

  /** The time between two batches. Each batch wakes a thread for each viewer. */
  static long batchMillis(int viewers, boolean underLoad) {
    return underLoad
        ? LOADED_BATCH_MILLIS
        : Longs.constrainToRange(MILLIS_A_VIEWER * viewers, BATCH_MILLIS, LOADED_BATCH_MILLIS);
  }

  /** False after an error. The page must not show an old state as live then. */
  boolean isRunning() {
    return thread.isAlive();
  }

  private synchronized void advance() {
    Cluster up = lab.cluster().filter(c -> c.events().last() > 0).orElse(null);
    boolean begins = up != null && up != cluster;
    if (up != null && begins) {
      history = new FrameHistory(HISTORY_BYTES);
      paths = new FreePaths();
      redactor = newRedactor();
      writer = newWriter(up.events().originNanos());
      run = UUID.randomUUID().toString();
    } else if (up == null && cluster != null) {
      addEvents(cluster.events());
      writer.end(System.nanoTime());
    }
    cluster = up;
    // A card can quote an event, so the redactor must get that event before the card.
    boolean cardIsDue = begins || System.nanoTime() - lessonReadNanos >= POLL.toNanos();
    Card card = cardIsDue ? lab.card() : Card.NONE;
    if (up != null) {
      up.survey().start();
      addEvents(up.events());
    }
    long now = System.nanoTime();
    if (cardIsDue) {
      lessonReadNanos = now;
      if (lesson.update(
          writer.state, redactor.map(own -> LessonSection.redact(card, own)).orElse(card))) {
        writer.writeAt(now);
      }
    }
    if (now - clockSentNanos >= CLOCK_NANOS) {
      clockSentNanos = now;
      batch.writeBytes(
          PageJson.line(Map.of("now", writer.state.millis(now), "begin", history.firstMillis())));
    }
    if (jobs.count() != jobRepliesSent) {
      jobRepliesSent = jobs.count();
      batch.writeBytes(PageJson.line(Map.of("jobReplies", jobRepliesSent)));
    }
    if (batch.size() > 0) {
      viewers.send(begins ? whole() : batch.toByteArray(), this::whole);
      batch.reset();
    }
  }

  private void addEvents(EventTimeline original) {
    EventTimeline events = redactor.map(own -> own.removeFrom(original)).orElse(original);
    for (long last = events.last(); writer.order() < last; ) {
      writer
          .next(events)
          .map(event -> EventTexts.relativeTo(lab.home(), event))
          .ifPresent(writer::add);
    }
    writer.flush();
  }

  private byte[] whole() {
    Map<String, Object> frame = writer.whole();
    frame.put("run", run);
    frame.put("cluster", cluster == null ? "" : Long.toString(cluster.events().originNanos()));
    frame.put("jobReplies", jobRepliesSent);
    frame.put("now", writer.state.millis(System.nanoTime()));
    return PageJson.line(frame);
  }

  /** See {@link PageActions#on}. The result follows all commands that have ended. */
  synchronized List<LabAction> actions(Map<String, String> query) {
    advance();
    return new PageActions(new LabActions(lab.view(), paths), () -> ChunkRows.at(Moment.live(lab)))
        .on(query);
  }

  /** Sends the present card at once, so that the next press of a button belongs to it. */
  synchronized void sendCard() {
    lessonReadNanos = System.nanoTime() - POLL.toNanos();
    advance();
  }

  /** Adds a viewer. Remove it with {@link Broadcast#leave}. */
  synchronized BlockingQueue<byte[]> join() {
    return viewers.join(whole());
  }

  /** See {@link FrameHistory#find}. The moments of an earlier run are gone. */
  synchronized Optional<FrameHistory.Segment> segment(String ofRun, boolean byTime, long value) {
    return run.equals(ofRun) ? history.find(byTime, value) : Optional.empty();
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
