package sandstore.lab.explain;

import java.util.List;
import sandstore.lab.event.EventTimeline;

/** One kind of question. */
public abstract class Question {
  private final String name;
  private final String example;

  protected Question(String name, String example) {
    this.name = name;
    this.example = example;
  }

  /** The first word of the question: {@code leader}. */
  public final String name() {
    return name;
  }

  /** An example of the words after {@code why}. */
  public final String example() {
    return example;
  }

  /**
   * Answers the question for the end of the timeline.
   *
   * @param words the words after its name
   * @throws sandstore.lab.syntax.UsageException if the words are not a valid question
   */
  public abstract Explanation answer(List<String> words, EventTimeline timeline);

  /**
   * Whether it asks about something that has not happened yet. The answer then names a stopped or
   * slow clock.
   */
  public boolean asksAboutWait() {
    return false;
  }
}
