// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.event.ReportedCall;
import sandstore.lab.eventtext.EventImportance;
import sandstore.lab.view.ClockView;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EventFold;
import sandstore.lab.view.StoreContents;
import sandstore.proto.ClockStepped;
import sandstore.proto.Event;
import sandstore.shell.view.PageSection;
import sandstore.shell.view.PageState;
import sandstore.shell.view.TimeSteps;
import sandstore.shell.view.Walkthrough;
import sandstore.shell.view.chart.LoadSection;
import sandstore.shell.view.combined.StorySection;
import sandstore.shell.view.events.EventList;
import sandstore.shell.view.events.EventSection;
import sandstore.shell.view.events.MetricSection;
import sandstore.shell.view.network.ClusterSection;
import sandstore.shell.view.network.MessageSection;
import sandstore.shell.view.network.WaitingSection;
import sandstore.shell.view.ring.RingSection;
import sandstore.shell.view.sequence.SequenceSection;
import sandstore.shell.view.storage.ChunkSection;
import sandstore.shell.view.storage.LogSection;
import sandstore.wire.NodeId;
import sandstore.wire.events.IdleEvents;

/**
 * Turns the events of one cluster into frames. Not thread-safe. A frame has these fields:
 *
 * <ul>
 *   <li>{@code n}, {@code t}, {@code e}: its number, its time in milliseconds, and the last event
 *       in it
 *   <li>{@code patch}, or {@code view} with the whole state
 *   <li>{@code says}: the sentence of its event; a shared frame has none, and neither has the
 *       store's bookkeeping
 *   <li>{@code mark}, {@code election}: a new mark, and the frames of the last election
 * </ul>
 *
 * <p>Heartbeats share frames; each other event has its own. Under load, only ten events a second,
 * faults and elections have their own. The state includes all events in both cases.
 */
final class FrameWriter {
  private static final double BURST = 1500;

  /** The burst if load is known to follow. It is enough for the start of a cluster and a put. */
  private static final double BURST_BEFORE_LOAD = 250;

  private static final double FRAMES_A_SECOND = 60;

  /** Under load, a frame costs more credit, because the cluster needs the processors. */
  private static final double LOADED_COST = 6;

  /** A replay of load shows this many times fewer frames than the live page. */
  private static final int REPLAY_THINNING = 3;

  /** The longest time for which events wait for a shared frame. */
  static final long SHARED_MILLIS = 100;

  private static final long IDLE_UPDATE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  final PageState state;
  final TimeMarks marks = new TimeMarks();
  private final FrameHistory history;
  private final Consumer<byte[]> frames;
  private final Walkthrough walkthrough = new Walkthrough();
  private final List<PageSection> sections =
      Lists.newArrayList(
          new ClusterSection(),
          new MessageSection(),
          new SequenceSection(),
          new WaitingSection(),
          new ClockSection(), // it lists the waiting messages
          new LogSection(),
          new ChunkSection(),
          new RingSection(),
          new StorySection(),
          new EventSection(),
          new MetricSection(),
          new LoadSection());
  private ClusterView view = ClusterView.EMPTY;
  private long order;
  private long nanos;
  private long number;
  private long frameMillis;
  private double credit = BURST;
  private boolean pending;

  /** Until this time, load is known to last. */
  private long loadUntilNanos;

  /** Until this time, the sections need no update, because only heartbeats have come. */
  private long currentUntilNanos;

  /**
   * @param frames gets each frame as a patch
   */
  FrameWriter(long originNanos, FrameHistory history, Consumer<byte[]> frames) {
    state = new PageState(originNanos);
    nanos = originNanos;
    currentUntilNanos = originNanos;
    loadUntilNanos = originNanos;
    this.history = history;
    this.frames = frames;
  }

  /** Adds a section that only the live page has. Call it before the first event. */
  FrameWriter with(PageSection section) {
    sections.add(section);
    return this;
  }

  /** The last event that was added. */
  long order() {
    return order;
  }

  /** The number of the last frame. */
  long number() {
    return number;
  }

  /** The time of the last frame. */
  long millis() {
    return frameMillis;
  }

  /** The frames of the last election. */
  List<Long> lastElection() {
    return walkthrough.lastElection();
  }

  /** Whether events have begun to share frames. */
  boolean isUnderLoad() {
    return credit < FRAMES_A_SECOND;
  }

  /**
   * Says that load follows, which only a replay can know. Its first moment then does not get most
   * of its frames.
   */
  void expectLoad(long untilNanos) {
    credit = Math.min(credit, BURST_BEFORE_LOAD);
    loadUntilNanos = untilNanos;
  }

  private int thinning() {
    return isUnderLoad() && nanos - loadUntilNanos < 0 ? REPLAY_THINNING : 1;
  }

  /** The event to add next. After a gap, it is the oldest one whose view the timeline still has. */
  Optional<LabEvent> next(EventTimeline timeline) {
    if (order == 0 || order + 1 < timeline.first()) {
      order = timeline.first() - 1;
      view = timeline.viewAt(order);
      while (order > 0 && order < timeline.last() && view.topology().isEmpty()) {
        order = Math.max(order + 1, timeline.first());
        view = timeline.viewAt(order);
      }
    }
    return timeline.event(order + 1);
  }

  /**
   * Passes the names in the first view through the same filter as the events. Call it after the
   * first {@link #next}.
   */
  void redactStart(EventRedactor redactor) {
    view = redactor.paths().removeFrom(view);
    LabEvent survey =
        new LabEvent(
            order,
            nanos,
            Event.newBuilder().setContentsSurveyed(view.contents().toProto()).build());
    view =
        view.with(StoreContents.NONE.plus(redactor.redact(survey).event().getContentsSurveyed()));
    ClockView clock = view.clock();
    if (!clock.changes().isEmpty()) {
      for (Event.Builder repeated :
          List.of(
              Event.newBuilder().setClockChanged(Iterables.getLast(clock.changes())),
              Event.newBuilder()
                  .setClockStepped(ClockStepped.newBuilder().setSentence(clock.sentence())))) {
        LabEvent event = new LabEvent(order, nanos, repeated.setNode(NodeId.LAB.name()).build());
        view = EventFold.fold(view, redactor.redact(event).event());
      }
    }
  }

  /** Adds an event to the state, without a frame and without a place in the lists. */
  void skip(LabEvent event) {
    fold(event, false);
  }

  private void fold(LabEvent event, boolean listed) {
    view = EventFold.fold(view, event.event());
    order = event.order();
    nanos = Math.max(nanos, event.receivedNanos());
    sections.forEach(section -> section.add(state, event, listed));
    if (!IdleEvents.isHeartbeat(event.event())) {
      currentUntilNanos = nanos;
    }
  }

  void add(LabEvent event) {
    flushBefore(event.receivedNanos());
    credit =
        Math.min(
            BURST, credit + Math.max(0, event.receivedNanos() - nanos) / 1e9 * FRAMES_A_SECOND);
    long millis = state.millis(Math.max(nanos, event.receivedNanos()));
    Map<String, Object> fields = new LinkedHashMap<>();
    long marked =
        event.event().hasNoteAdded()
            ? state.millis(event.event().getNoteAdded().getNanos())
            : millis;
    marks.add(event.event(), marked).ifPresent(mark -> fields.put("mark", mark));
    if (walkthrough.add(event, number + 1)) {
      fields.put("election", walkthrough.lastElection());
    }
    boolean heartbeat = MessageSection.isHeartbeat(event.event());
    double cost = isUnderLoad() ? LOADED_COST * thinning() : 1;
    boolean own =
        !heartbeat
            && (credit >= cost
                || !fields.isEmpty()
                || EventImportance.of(event.event()) == EventImportance.LOUD);
    fold(event, own || heartbeat);
    pending = true;
    if (own) {
      credit = Math.max(0, credit - cost);
      if (!fields.isEmpty() || isWorthAStop(event.event())) {
        fields.put("says", EventSection.sentence(event.event()));
      }
      write(fields);
    } else if (!heartbeat) {
      state.set("load", "leftOutAt", millis);
    }
  }

  private static boolean isWorthAStop(Event event) {
    return TimeSteps.isStep(event)
        || EventList.notable(event)
        || ReportedCall.of(event).isPresent();
  }

  /** Writes the shared frame before an event at this time, if it has waited long enough. */
  private void flushBefore(long nextNanos) {
    if (state.millis(nextNanos) - frameMillis >= SHARED_MILLIS * thinning()) {
      flush();
    }
  }

  /** Writes a frame for the events that have none yet. */
  void flush() {
    if (pending) {
      write(new LinkedHashMap<>());
    }
  }

  /** Writes a frame for a change that is no event. */
  void writeAt(long nowNanos) {
    flush();
    nanos = Math.max(nanos, nowNanos);
    currentUntilNanos = nanos;
    write(new LinkedHashMap<>());
  }

  /** Shows that the cluster is down. */
  void end(long nowNanos) {
    flush();
    view = ClusterView.EMPTY;
    writeAt(nowNanos);
  }

  private void write(Map<String, Object> fields) {
    if (nanos - currentUntilNanos >= 0) {
      sections.forEach(section -> section.update(state, view, nanos));
      currentUntilNanos = nanos + IDLE_UPDATE_NANOS;
    }
    sections.forEach(section -> section.updateHeartbeats(state, view));
    pending = false;
    frameMillis = state.millis(nanos);
    fields.put("n", ++number);
    fields.put("t", frameMillis);
    fields.put("e", order);
    fields.put("patch", state.takePatch());
    byte[] patch = PageJson.line(fields);
    frames.accept(patch);
    fields.remove("patch");
    fields.put("view", state.whole());
    history.add(number, frameMillis, patch, () -> PageJson.line(fields));
  }

  /** The last frame with the whole state and all marks. Call {@link #flush} first. */
  Map<String, Object> whole() {
    return new LinkedHashMap<>(
        Map.of(
            "n",
            number,
            "t",
            frameMillis,
            "e",
            order,
            "view",
            state.whole(),
            "marks",
            marks.all(),
            "election",
            walkthrough.lastElection(),
            "begin",
            history.firstMillis()));
  }
}
