// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.lab.reply.Style;

/**
 * What one submission has achieved in one item.
 *
 * @param shares each has the same weight. The item decides their number, not the submission
 * @param remarks what is wrong with the work, beyond the reasons of its shares
 * @param notes what else the teacher may want to know
 * @param command shows a failure, in the folder of the unpacked submission; may be empty
 * @param fingerprints by which copies are found
 * @param screens the passes of a lesson or puzzle, outside an assignment
 * @param chart of the student's own run, as an element of SVG; may be empty
 * @param hints how many were read; null if the work does not show that
 */
public record ItemResult(
    List<Share> shares,
    List<String> remarks,
    List<String> notes,
    String command,
    List<Fingerprint> fingerprints,
    List<ScreenOutcome> screens,
    String chart,
    @Nullable Long hints)
    implements ItemReading {
  /** Begins a remark that describes no failure. */
  public static final String WARNING = "warning: ";

  /** What has become of a share. */
  public enum Outcome {
    EARNED,
    MISSED,
    /** The student can still earn it. For a grade, it is missed. */
    OWED,
    /** The lab cannot know it, or the teacher must read it. */
    UNKNOWN
  }

  /**
   * A question with a student's answer.
   *
   * @param question its text and its choices, in Markdown
   * @param said empty if she gave none
   * @param expected the right answer, and why it is right; empty if the lab does not know it
   */
  public record Answer(String question, String said, String expected) {}

  /**
   * A task, a question or a stage.
   *
   * @param reason why it is not earned; empty if it is
   * @param answer null if it is no question
   */
  public record Share(String name, Outcome outcome, String reason, @Nullable Answer answer) {
    /** Begins the reason of a sentence, which follows it. */
    public static final String TO_READ = "for the teacher to read: ";

    /** A share that is no question. */
    public Share(String name, Outcome outcome, String reason) {
      this(name, outcome, reason, null);
    }

    /** A share without a reason. */
    public static Share earned(String name) {
      return new Share(name, Outcome.EARNED, "");
    }

    /** A share that the teacher grades. */
    public static Share toRead(String name, String sentence) {
      return new Share(name, Outcome.UNKNOWN, TO_READ + Style.sanitize(sentence));
    }

    /** The same share with another outcome. */
    public Share as(Outcome other, String why) {
      return new Share(name, other, why, answer);
    }

    /** The same share, as the result of this answer. */
    public Share answering(String question, String said, String expected) {
      return new Share(name, outcome, reason, new Answer(question, Style.sanitize(said), expected));
    }
  }

  /**
   * Equal for two copies of the same work.
   *
   * @param kind {@link #PROGRAM} or {@link #RECORDING}
   * @param label such as {@code elections 2}
   */
  public record Fingerprint(String kind, String label, String hash) {
    public static final String PROGRAM = "program";
    public static final String RECORDING = "recording";
  }

  /** A result that has only these shares. */
  public static ItemResult of(List<Share> shares) {
    return new ItemResult(shares, List.of(), List.of(), "", List.of(), List.of(), "", null);
  }

  /** The whole item has one outcome. */
  public static ItemResult of(Outcome outcome, String reason) {
    return of(List.of(new Share("", outcome, reason)));
  }

  /** The same result, with a command that shows its failure. */
  public ItemResult shownBy(String line) {
    return new ItemResult(shares, remarks, notes, line, fingerprints, screens, chart, hints);
  }

  /** The same result, but each share that is not earned is unknown, for this further reason. */
  ItemResult undecided(String doubt) {
    List<Share> unknown =
        shares.stream()
            .map(share ->
                share.outcome() == Outcome.EARNED
                    ? share
                    : share.as(Outcome.UNKNOWN, share.reason() + "; " + doubt))
            .toList();
    return withShares(unknown);
  }

  /** The same work with other shares. */
  public ItemResult withShares(List<Share> others) {
    return new ItemResult(others, remarks, notes, command, fingerprints, screens, chart, hints);
  }

  /** The same result with the chart of its run. */
  public ItemResult withChart(String svg) {
    return new ItemResult(shares, remarks, notes, command, fingerprints, screens, svg, hints);
  }

  /** The same result without the right answers, for a student who is still working. */
  public ItemResult withoutAnswers() {
    return withShares(
        shares.stream().map(one -> new Share(one.name(), one.outcome(), one.reason())).toList());
  }

  /** The same result for this work. */
  public ItemResult with(Fingerprint fingerprint) {
    return new ItemResult(
        shares, remarks, notes, command, List.of(fingerprint), screens, chart, hints);
  }

  /** The part of the item that has this outcome, from 0 to 1. */
  public double part(Outcome outcome) {
    long count = shares.stream().filter(share -> share.outcome() == outcome).count();
    return count / (double) Math.max(1, shares.size());
  }

  /** Why shares are not earned. Shares with the same reason stand together. */
  public List<String> reasons() {
    ListMultimap<String, String> names = LinkedListMultimap.create();
    shares.stream()
        .filter(share -> share.outcome() != Outcome.EARNED)
        .forEach(share -> names.put(share.reason(), share.name()));
    return names.keySet().stream()
        .map(reason ->
            names.size() == shares.size() && names.keySet().size() == 1
                ? reason
                : String.join(", ", names.get(reason)) + ": " + reason)
        .toList();
  }
}
