// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventSentence;
import sandstore.shell.view.Selection;
import sandstore.shell.view.draw.Ink;

/**
 * One message from one lifeline to another, or a note on one line.
 *
 * @param to equal to {@code from} for a note
 * @param word a few characters at the arrow, such as an answer; the text of a note
 * @param left it left at this time or later; {@link #UNKNOWN} if no event says when
 * @param came it had arrived at this time; {@link #UNKNOWN} if it has not arrived
 * @param sentence the details
 */
public record Hop(
    Selection id,
    String from,
    String to,
    String word,
    Ink ink,
    Fate fate,
    long left,
    long came,
    String sentence) {
  /** In place of a time. */
  static final long UNKNOWN = Long.MIN_VALUE;

  /** An event that takes longer to reach the lab has the clock of another machine. */
  private static final long MAX_REPORT_NANOS = 30_000_000_000L;

  /** What has become of a message. */
  public enum Fate {
    ARRIVED,
    LOST,
    /** It waits for a command or for the cluster's clock. */
    HELD,
    /** It has left, and no event says more yet. */
    OPEN
  }

  /** When an event happened. Events of the same instant keep the lab's order. */
  static long time(LabEvent at) {
    long own = at.event().getNanos();
    long late = at.receivedNanos() - own;
    return (late >= 0 && late <= MAX_REPORT_NANOS ? own : at.receivedNanos()) + at.order();
  }

  /** A note about an event, on the line of this process. */
  static Hop note(LabEvent at, String line, String words, Ink ink) {
    return arrived(at, line, line, time(at), time(at)).saying(words, ink);
  }

  /** A message whose arrival this event reports. */
  static Hop arrived(LabEvent at, String from, String to, long left, long came) {
    return new Hop(
        new Selection.OfMessage(at.order()),
        from,
        to,
        "",
        Ink.PLAIN,
        Fate.ARRIVED,
        left,
        came,
        EventSentence.of(at.event()));
  }

  Hop saying(String words, Ink colour) {
    return new Hop(id, from, to, words, colour, fate, left, came, sentence);
  }

  Hop ending(Fate how) {
    return new Hop(id, from, to, word, ink, how, left, UNKNOWN, sentence);
  }

  Hop explained(String details) {
    return new Hop(id, from, to, word, ink, fate, left, came, details);
  }

  /** Whether it is on one line. */
  public boolean isNote() {
    return from.equals(to);
  }
}
