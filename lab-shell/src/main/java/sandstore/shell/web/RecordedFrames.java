// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.transport.PeriodicTask;

/**
 * The frames of all clusters of one lab, for the site. It keeps the events live, as a viewer does.
 * Thread-safe.
 */
final class RecordedFrames implements AutoCloseable {
  private static final long POLL_MILLIS = 500;

  /**
   * The frames of one cluster.
   *
   * @param cluster empty while none is up
   * @param writer knows the last frame
   */
  record Run(
      Optional<Cluster> cluster, FrameWriter writer, FrameHistory history, FailoverFilm film) {}

  /**
   * A frame of a run.
   *
   * @param run its place among the runs
   * @param n the number of the frame
   * @param t its time in milliseconds
   * @param election the frames of the last election up to it
   */
  record Place(int run, long n, long t, List<Long> election) {}

  private final Lab lab;
  private final EventRedactor redactor;
  private final List<Run> runs = new ArrayList<>();
  private final ScheduledExecutorService poller =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("site-frames"));
  private boolean writes;

  /** Until {@link #begin}, events only build up the state. */
  RecordedFrames(Lab lab, EventRedactor redactor) {
    this.lab = lab;
    this.redactor = redactor;
    var unused =
        PeriodicTask.withFixedDelay(poller, this::follow, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  synchronized void begin() {
    writes = true;
  }

  /** Reads the new events, and returns the present run. */
  private synchronized Run follow() {
    Optional<Cluster> up = lab.cluster().filter(cluster -> cluster.events().last() > 0);
    if (runs.isEmpty() || !runs.get(runs.size() - 1).cluster().equals(up)) {
      var history = new FrameHistory(Long.MAX_VALUE);
      long origin = up.map(cluster -> cluster.events().originNanos()).orElse(System.nanoTime());
      var film = new FailoverFilm();
      runs.add(
          new Run(up, new FrameWriter(origin, history, frame -> {}).with(film), history, film));
    }
    Run run = runs.get(runs.size() - 1);
    up.ifPresent(cluster -> read(cluster, run.writer()));
    return run;
  }

  private void read(Cluster cluster, FrameWriter writer) {
    cluster.keepLive();
    cluster.survey().start();
    for (long last = cluster.events().last(); writer.order() < last; ) {
      writer
          .next(cluster.events())
          .map(redactor::redact)
          .ifPresent(writes ? writer::add : writer::skip);
    }
  }

  /** Writes a frame for the present moment. */
  synchronized Place now() {
    Run run = follow();
    run.writer().writeAt(System.nanoTime());
    return new Place(
        runs.size() - 1, run.writer().number(), run.writer().millis(), run.writer().lastElection());
  }

  /** The time of an event of the present cluster; empty if it is gone. */
  synchronized Optional<Long> millisOf(long order) {
    Run run = follow();
    return run.cluster()
        .flatMap(up -> up.events().event(order))
        .map(event -> run.writer().state.millis(event.receivedNanos()));
  }

  /** What a replay has of a run; see {@link ReplayFile#data}. */
  synchronized String data(int run) {
    return ReplayFile.data(runs.get(run).writer(), runs.get(run).history());
  }

  /** The first failover of any run; see {@link FailoverFilm#scenes}. */
  synchronized Optional<List<?>> failover() {
    return runs.stream()
        .<List<?>>map(run -> run.film().scenes())
        .filter(scenes -> !scenes.isEmpty())
        .findFirst();
  }

  @Override
  public synchronized void close() {
    poller.shutdownNow();
    writes = false;
  }
}
