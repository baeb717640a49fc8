// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.card;

import com.google.auto.value.AutoBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sandstore.lab.reply.Markup;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ScreenResult;

/**
 * One step of a lesson, a puzzle or a quiz. An interface draws, from top to bottom: the verdict,
 * the text, the choices, the checklist and the notice.
 *
 * @param where the place in the lesson or quiz
 * @param title plain text
 * @param number of this card, from 1; 0 if it has none
 * @param count the number of cards in the lesson
 * @param text Markdown
 * @param field present if the question takes a number or a sentence in place of a choice
 * @param notice Markdown: what is in the way now, and the remedy; mostly empty. It may be drawn
 *     with the replies
 * @param suggestion a line that the user could type now, or empty
 * @param earlier whether the reader has gone back to this card
 * @param back the command line that shows the previous card; empty if there is none
 * @param onward the command line that goes on; empty while the learner must act or wait
 * @param actions other command lines that help now, such as {@code hint} and {@code skip}
 * @param presented whether a class watches
 */
public record Card(
    Kind kind,
    CardPosition where,
    String title,
    int number,
    int count,
    String text,
    List<Option> choices,
    Optional<AnswerField> field,
    List<Tick> checklist,
    Optional<Judgement> verdict,
    String notice,
    String suggestion,
    CardPicture picture,
    Practice practice,
    boolean earlier,
    String back,
    String onward,
    List<String> actions,
    boolean presented) {
  /** The lines that a card has in a terminal of 80x24, below its title. */
  public static final int ROWS = 8;

  /** The columns that a card has in a terminal of 80x24. */
  public static final int COLUMNS = 76;

  /** The field that is true in a result whose text a card shows, too. */
  public static final String ON_CARD = "onCard";

  /** The name in the position of a review's cards. */
  public static final String REVIEW = "review";

  /** No lesson, puzzle or quiz is active. */
  public static final Card NONE =
      new AutoBuilder_Card_Builder()
          .kind(Kind.TEXT)
          .where(CardPosition.NONE)
          .title("")
          .number(0)
          .count(0)
          .text("")
          .choices(List.of())
          .checklist(List.of())
          .notice("")
          .suggestion("")
          .picture(CardPicture.LIVE)
          .practice(Practice.NONE)
          .earlier(false)
          .back("")
          .onward("")
          .actions(List.of())
          .presented(false)
          .build();

  /** What the reader does with a card. */
  public enum Kind {
    /** Reads it. If it has a checklist, the cluster meets those checks by itself. */
    TEXT,
    /** Answers with {@code answer}: a letter, a number or a sentence. */
    QUESTION,
    /** Acts until the checklist is complete. */
    TASK,
    /**
     * Reads the grade of an answer. The text is the explanation; a long one continues on cards
     * without a verdict.
     */
    VERDICT,
    /** Reads the summary. No card follows. */
    END
  }

  /** An ungraded exercise with one tick. The reader may pass it. */
  public enum Practice {
    NONE,
    /** Only the interface knows of a selection, so it calls {@link Card#withNodeSelected}. */
    SELECT,
    CLOCK_STOP,
    CLOCK_RUN
  }

  /** A choice of a question. Its text is Markdown. */
  public record Option(String letter, String text, boolean chosen) {}

  /**
   * Where the reader writes a number or a sentence.
   *
   * @param unit of the number, as plain text; may be empty
   */
  public record AnswerField(boolean takesNumber, String unit) {
    /** What to type at a command line, in Markdown. */
    public String instruction() {
      return takesNumber
          ? "type a number" + (unit.isEmpty() ? "" : ", in " + Markup.markdown(unit))
          : "type `answer`, and then your sentence";
    }
  }

  /** A line of a checklist. Its label is Markdown. */
  public record Tick(TickState state, String label) {}

  /** {@code BROKEN} is a rule that had to hold and was violated. */
  public enum TickState {
    OPEN,
    TICKED,
    BROKEN
  }

  /**
   * The grade of an answer. The texts are Markdown.
   *
   * @param headline the grade, the learner's answer, and the right one if it differs
   * @param evidence the one observation that decided; empty if the question needed none
   * @param question the text of the question; empty unless there are votes
   * @param votes of a class, for each choice; empty without a class
   * @param answers empty unless one learner has answered a question of a lesson
   */
  public record Judgement(
      Ruling ruling,
      String headline,
      String evidence,
      String question,
      List<Votes> votes,
      Optional<Answers> answers) {
    /** The grade of one learner. */
    public Judgement(Ruling ruling, String headline, String evidence) {
      this(ruling, headline, evidence, "", List.of(), Optional.empty());
    }
  }

  /**
   * What each answer would have got in this run.
   *
   * @param question its id in the lesson
   * @param verdicts by letter; the empty letter is a skipped question. A number has the keys {@code
   *     right} and {@code wrong}, and a sentence has {@code noted}
   * @param range the smallest and the largest right number; empty for other questions
   */
  public record Answers(String question, Map<String, Judgement> verdicts, List<String> range) {}

  /** How many in a class gave an answer. Its text is Markdown. A number has no letter. */
  public record Votes(String letter, String text, int count, boolean right) {}

  /** {@code UNGRADED}: the question was skipped, or the run did not test it. */
  public enum Ruling {
    RIGHT,
    WRONG,
    UNGRADED
  }

  public Card {
    choices = List.copyOf(choices);
    checklist = List.copyOf(checklist);
    actions = List.copyOf(actions);
  }

  /** Whether a reply only repeats a card. An interface that draws cards leaves it out. */
  public static boolean isRepeatedBy(Reply reply) {
    return ScreenResult.of(reply) instanceof ScreenResult.LessonProse prose && prose.onCard();
  }

  /** For the prompt, such as {@code elections 2/4 ?}; empty if there is no card. */
  public String position() {
    return where.toString();
  }

  public boolean isEmpty() {
    return where.name().isEmpty();
  }

  /**
   * Whether the running cluster belongs beside this card. A quiz draws its own situation, and a
   * review asks about the clusters of earlier lessons.
   */
  public boolean isAboutCluster() {
    return picture.sketch().isEmpty() && !where.name().equals(REVIEW);
  }

  /** Whether this card waits for an answer. */
  public boolean asks() {
    return kind == Kind.QUESTION && !earlier && where.status() == CardPosition.Status.ASKING;
  }

  /** This card after the reader has selected a node. That completes {@link Practice#SELECT}. */
  public Card withNodeSelected() {
    return practice != Practice.SELECT
        ? this
        : toBuilder()
            .checklist(
                checklist.stream().map(tick -> new Tick(TickState.TICKED, tick.label())).toList())
            .build();
  }

  /** Begins a card whose other components are empty. */
  public static Builder builder(Kind kind) {
    return NONE.toBuilder().kind(kind);
  }

  /** Begins a changed copy. */
  public Builder toBuilder() {
    return new AutoBuilder_Card_Builder(this);
  }

  /**
   * Each method sets the component of its name. AutoBuilder generates the code, and checks that
   * none is missing.
   */
  @AutoBuilder
  public interface Builder {
    Builder kind(Kind value);

    Builder where(CardPosition value);

    Builder title(String value);

    Builder number(int value);

    Builder count(int value);

    Builder text(String value);

    Builder choices(List<Option> value);

    Builder field(Optional<AnswerField> value);

    Builder checklist(List<Tick> value);

    Builder verdict(Judgement value);

    Builder notice(String value);

    Builder suggestion(String value);

    Builder picture(CardPicture value);

    Builder practice(Practice value);

    Builder earlier(boolean value);

    Builder back(String value);

    Builder onward(String value);

    Builder actions(List<String> value);

    Builder presented(boolean value);

    Card build();
  }
}
