// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.shell.view.Selection;

/**
 * One row of the sequence diagram. Equal messages of one sender share a row, and so do the equal
 * replies to one caller, and equal notes.
 *
 * @param label what the messages are
 * @param at its place in time, as {@link Hop#time}
 * @param hops at least one
 * @param repeats how often the row has come in succession
 */
public record SequenceRow(
    Kind kind, String label, Weight weight, Subject subject, long at, List<Hop> hops, int repeats) {
  /** How a row is drawn. */
  public enum Kind {
    REQUEST,
    REPLY,
    /** The bytes of a chunk, which one node has asked another for. Each source has its own row. */
    DATA,
    /** Each hop is an event on one line. */
    NOTE,
    /** Each hop is what a decision says about one node. It is no event on that node's line. */
    CHOICE,
    /** It is no message, but the present state of a link. */
    LINK,
    /** The label goes across all lines: a fault of the network, or its end. */
    CLUSTER,
    /** The label goes across all lines: a time with nothing but routine messages. */
    FOLD
  }

  /** If rows are scarce, the later weights are left out first. */
  public enum Weight {
    MAIN,
    MINOR,
    /** A card does not mean this row if it has another to choose. */
    BACKGROUND
  }

  /**
   * What a row is about.
   *
   * @param file empty if it is not known
   * @param entry the last log entry that the messages carry; 0 for none
   */
  public record Subject(String file, long entry) {
    static final Subject NONE = new Subject("", 0);
  }

  /** A row of one hop. */
  static SequenceRow of(Kind kind, String label, long at, Hop hop) {
    return new SequenceRow(kind, label, Weight.MAIN, Subject.NONE, at, List.of(hop), 1);
  }

  SequenceRow with(Weight other) {
    return new SequenceRow(kind, label, other, subject, at, hops, repeats);
  }

  SequenceRow with(List<Hop> others) {
    return new SequenceRow(kind, label, weight, subject, at, others, repeats);
  }

  SequenceRow named(Kind otherKind, String words) {
    return new SequenceRow(otherKind, words, weight, subject, at, hops, repeats);
  }

  SequenceRow about(String file, long entry) {
    return new SequenceRow(kind, label, weight, new Subject(file, entry), at, hops, repeats);
  }

  SequenceRow repeated(int times) {
    return new SequenceRow(kind, label, weight, subject, at, hops, times);
  }

  /** The first hop, which has the fate of all. */
  public Hop first() {
    return hops.get(0);
  }

  /** What a click on the row selects. */
  public Selection id() {
    return first().id();
  }

  /** Whether the selection is one of its hops. */
  public boolean has(@Nullable Selection selection) {
    return hops.stream().anyMatch(hop -> hop.id().equals(selection));
  }

  /** Whether its hops are messages. */
  public boolean isArrow() {
    return kind == Kind.REQUEST || kind == Kind.REPLY || kind == Kind.DATA;
  }

  /** Whether its hops have happened on their lines. */
  boolean isOnLines() {
    return isArrow() || kind == Kind.NOTE;
  }

  /** Whether it has a message from one end to the other. */
  public boolean passes(String from, String to) {
    return hops.stream().anyMatch(hop -> hop.from().equals(from) && hop.to().equals(to));
  }

  /** The details of all hops. */
  public String sentence() {
    return String.join(". ", hops.stream().map(Hop::sentence).distinct().toList());
  }
}
