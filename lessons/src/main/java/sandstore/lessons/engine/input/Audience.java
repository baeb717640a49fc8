package sandstore.lessons.engine.input;

import com.google.common.collect.Streams;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import sandstore.lab.ClassPoll;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/** A class that watches a lesson: its votes, and the solution lines that it has seen. */
public final class Audience {
  private final boolean present;
  private final Map<String, ClassPoll> polls = new ConcurrentHashMap<>();

  private final Map<String, Integer> linesShown = new ConcurrentHashMap<>();

  /**
   * @param present false if one learner takes the lesson alone
   */
  public Audience(boolean present) {
    this.present = present;
  }

  public boolean isPresent() {
    return present;
  }

  /**
   * Reads the answer to a question: one letter, a number, a sentence, or the votes of the class. It
   * closes the poll, and adds its votes.
   *
   * @return the stored form of the answer that got most votes
   * @throws UsageException if the words are no answer to this question; nothing is changed then
   */
  public String readAnswer(ScreenPart.Question question, List<String> typed) {
    return question.field().isPresent() ? readOpen(question, typed) : readChoice(question, typed);
  }

  private String readOpen(ScreenPart.Question question, List<String> typed) {
    ClassPoll poll = poll(question);
    if (typed.isEmpty() && poll.answers() > 0) {
      return Collections.max(poll.close(Map.of()).entrySet(), Map.Entry.comparingByValue())
          .getKey();
    }
    String answer = question.readAnswer(String.join(" ", typed));
    var _ = poll.close(Map.of());
    return answer;
  }

  private String readChoice(ScreenPart.Question question, List<String> typed) {
    List<String> words =
        TypedAnswer.letter(String.join(" ", typed), question.choices())
            .map(List::of)
            .orElseGet(() -> RaisedHands.words(typed));
    if (!words.isEmpty() && words.get(0).length() > 1) {
      throw new UsageException(
          "these words do not name exactly one choice",
          "answer " + String.join(", ", question.choices().keySet()));
    }
    if (words.size() > 1 && !present) {
      throw new UsageException(
          "type one letter", "the votes of a class are counted after lesson start --present");
    }
    ClassPoll poll = poll(question);
    if (words.isEmpty() && poll.answers() == 0) {
      throw new UsageException(
          present ? "no browser has answered yet" : "the letter is missing",
          "answer " + String.join(", ", question.choices().keySet()));
    }
    Map<String, Integer> hands = words.isEmpty() ? Map.of() : RaisedHands.read(words);
    for (String choice : hands.keySet()) {
      if (!question.choices().containsKey(choice)) {
        throw new UsageException(
            "there is no choice " + choice,
            "choices are " + String.join(", ", question.choices().keySet()));
      }
    }
    // A letter alone is the teacher's decision, and no vote.
    Map<String, Integer> all = poll.close(words.size() == 1 ? Map.of() : hands);
    return Collections.max(
            (words.size() == 1 ? hands : all).entrySet(), Map.Entry.comparingByValue())
        .getKey();
  }

  /**
   * The answers from browsers. A poll without answers begins again when the question gets its
   * values.
   */
  public ClassPoll poll(ScreenPart.Question question) {
    return polls.compute(
        question.id(),
        (id, old) ->
            old != null
                    && (old.answers() > 0
                        || (old.question().equals(question.text())
                            && old.choices().equals(question.choices())))
                ? old
                : new ClassPoll(question.text(), question.choices(), question::readAnswer));
  }

  /**
   * The polls of a screen that a class can answer now, or has answered. A sentence has none,
   * because the projector would show anonymous text.
   *
   * @param open the id of the open question
   */
  public List<ClassPoll> polls(Iterable<ScreenPart.Question> questions, Optional<String> open) {
    return Streams.stream(questions)
        .filter(question -> present && question.kind() != ScreenPart.Question.Kind.SENTENCE)
        .flatMap(question ->
            open.equals(Optional.of(question.id()))
                ? Stream.of(poll(question))
                : closedPoll(question).stream())
        .toList();
  }

  /** The poll of a question, if it is closed and has votes. */
  public Optional<ClassPoll> closedPoll(ScreenPart.Question question) {
    return Optional.ofNullable(polls.get(question.id()))
        .filter(poll -> !poll.result().orElse(Map.of()).isEmpty());
  }

  /** The votes for this question, by letter; empty unless there are several. */
  public Map<String, Integer> votes(ScreenPart.Question question) {
    return closedPoll(question)
        .flatMap(ClassPoll::result)
        .filter(votes -> votes.values().stream().mapToInt(Integer::intValue).sum() > 1)
        .orElse(Map.of());
  }

  /**
   * Returns the next line of the task's solution. The lesson types it in front of the class.
   *
   * @throws UsageException if there is no class, no solution, or no further line
   */
  public TypedLine nextSolutionLine(Lesson lesson, ScreenPart.Task task) {
    if (!present) {
      throw new UsageException(
          "show works only in a lesson that a class watches",
          "hint helps, step by step; lesson start --present is for a class");
    }
    Optional<Lesson.Way> solution = lesson.solutionOf(task.id());
    if (solution.isEmpty()) {
      throw new UsageException("this task has no solution", "lesson pack leaves solutions out");
    }
    List<TypedLine> lines = solution.get().lines();
    int next = linesShown.getOrDefault(task.id(), 0);
    if (next == lines.size()) {
      throw new UsageException(
          "the whole solution was shown", "lesson check shows which checks are met");
    }
    linesShown.put(task.id(), next + 1);
    return lines.get(next);
  }

  /** Whether {@link #nextSolutionLine} has a line. */
  public boolean canShowLine(Lesson lesson, ScreenPart.Task task) {
    return present
        && lesson
            .solutionOf(task.id())
            .filter(way -> linesShown.getOrDefault(task.id(), 0) < way.lines().size())
            .isPresent();
  }

  /** Forgets all votes and shown lines, because the screen starts again. */
  public void reset() {
    polls.clear();
    linesShown.clear();
  }

  /** The task starts again, and so does its solution. */
  public void forgetShownLines() {
    linesShown.clear();
  }
}
