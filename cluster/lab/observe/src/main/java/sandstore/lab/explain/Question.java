package sandstore.lab.explain;

import java.util.List;
import sandstore.lab.event.EventTimeline;

/** One kind of question. */
public interface Question {
  /** The first word of the question: {@code leader}. */
  String name();

  /** An example of the words after {@code why}. */
  String example();

  /**
   * Answers the question for the end of the timeline.
   *
   * @param words the words after its name
   * @throws sandstore.lab.syntax.UsageException if the words are not a valid question
   */
  Explanation answer(List<String> words, EventTimeline timeline);

  /**
   * Whether it asks about something that has not happened yet. The answer then names a stopped or
   * slow clock.
   */
  default boolean asksAboutWait() {
    return false;
  }
}
