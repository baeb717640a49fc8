// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.event.EventMemory;
import sandstore.lab.step.NextSteps;
import sandstore.lab.view.ClockView;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Selection;

/**
 * The sequence diagram at one moment.
 *
 * @param past oldest first
 * @param held the messages that wait; they stand below the past
 * @param heartbeats the last one of each link, for a card that speaks of them
 * @param fileUses when the last write, read or move of each file began
 * @param cutAt when the newest cut of a link was made
 * @param sampledAt when a process last left calls unreported, because of their number
 */
public record Sequence(
    List<SequenceRow> past,
    List<SequenceRow> held,
    List<SequenceRow> heartbeats,
    LineStates lines,
    Map<String, Long> fileUses,
    long cutAt,
    long sampledAt,
    ClockView clock) {
  private static final int CAPACITY = 1_000;

  /** A row fades when the newest one is so much younger, on the cluster's clock. */
  private static final long FADES_NANOS = 5_000_000_000L;

  private static final EventMemory<SequenceLog> USUAL =
      new EventMemory<>(() -> new SequenceLog(CAPACITY, false), SequenceLog::add);
  private static final EventMemory<SequenceLog> WITH_ROUTINE =
      new EventMemory<>(() -> new SequenceLog(CAPACITY, true), SequenceLog::add);

  /** The diagram of a moment, with or without heartbeats and other routine messages. */
  public static Sequence at(Moment moment, boolean withRoutine) {
    return read(moment, withRoutine, true);
  }

  /** The same with only the newest rows of the past, for a pane that follows them. */
  public static Sequence endAt(Moment moment, boolean withRoutine) {
    return read(moment, withRoutine, false);
  }

  private static Sequence read(Moment moment, boolean withRoutine, boolean whole) {
    return (withRoutine ? WITH_ROUTINE : USUAL)
        .read(moment, log -> log.sequence(moment.view(), moment.nowNanos(), whole));
  }

  /** What can happen next, in the order in which the key N takes the steps. */
  public static NextSteps steps(Moment moment) {
    return USUAL.read(moment, log -> log.steps(moment.view(), moment.nowNanos()));
  }

  /** The past, and then the held messages. */
  public List<SequenceRow> rows() {
    return held.isEmpty() ? past : Stream.concat(past.stream(), held.stream()).toList();
  }

  /** The first row that has the selected message or note. */
  public Optional<SequenceRow> find(@Nullable Selection selection) {
    return selection instanceof Selection.OfMessage || selection instanceof Selection.OfHeld
        ? Stream.concat(rows().stream(), heartbeats.stream())
            .filter(row -> row.has(selection))
            .findFirst()
        : Optional.empty();
  }

  /** Whether a row is so old that it fades. */
  public boolean isOld(SequenceRow row) {
    return !past.isEmpty()
        && row.at() < newest()
        && clock.elapsedNanos(row.at(), newest()) > FADES_NANOS;
  }

  /** Whether arrows are missing from this row on. */
  public boolean isSampled(SequenceRow row) {
    return row.at() <= sampledAt;
  }

  private long newest() {
    return past.get(past.size() - 1).at();
  }

  /** Whether a row belongs to the last write, read or move of its file, or came after that. */
  public boolean isCurrent(SequenceRow row) {
    return row.at() >= fileUses.getOrDefault(row.subject().file(), Long.MIN_VALUE);
  }
}
