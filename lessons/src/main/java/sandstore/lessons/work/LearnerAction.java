package sandstore.lessons.work;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import sandstore.lab.condition.JobState;

/**
 * Something that happened between two events of a screen, as a line of text.
 *
 * <pre>
 * reached 1 120 124 split          in recording 1, after event 120, with the view after event 124
 * answered 1 130 votes b a         b this time, a the first time; the first answer counts
 * job 1 200 3 1024 true 0          a condition saw job 3: 1024 bytes moved, done, status 0
 * </pre>
 */
public sealed interface LearnerAction {
  String NOTHING = "-";

  /** Number of its recording, from 1. */
  int recording();

  /** Order of the event before it; the order at the recording's beginning if there was none. */
  long after();

  /** The learner reached a task or a question. */
  record Reached(int recording, long after, long view, String part) implements LearnerAction {
    @Override
    public String toString() {
      return line("reached", recording, after, view, part);
    }
  }

  /**
   * The learner answered a question.
   *
   * @param choice empty if the question was skipped
   * @param first the first answer to this question in any run; it counts
   */
  record Answered(
      int recording, long after, String question, Optional<String> choice, Optional<String> first)
      implements LearnerAction {
    @Override
    public String toString() {
      return line("answered", recording, after, question, word(choice), word(first));
    }
  }

  /** The state of a job, as a condition saw it from then on. */
  record JobSeen(int recording, long after, long number, JobState state) implements LearnerAction {
    @Override
    public String toString() {
      return line("job", recording, after, number, state.bytes(), state.done(), state.status());
    }
  }

  /**
   * Reads a line.
   *
   * @throws IllegalArgumentException if the line is none of these
   */
  static LearnerAction read(String line) {
    String[] words = line.split(" ");
    if (words.length < 5) {
      throw new IllegalArgumentException(line);
    }
    int recording = Integer.parseInt(words[1]);
    long after = Long.parseLong(words[2]);
    if (words[0].equals("reached") && words.length == 5) {
      return new Reached(recording, after, Long.parseLong(words[3]), words[4]);
    }
    if (words[0].equals("answered") && words.length == 6) {
      return new Answered(recording, after, words[3], choice(words[4]), choice(words[5]));
    }
    if (words[0].equals("job") && words.length == 7) {
      boolean done = Boolean.parseBoolean(words[5]);
      JobState state = new JobState(Long.parseLong(words[4]), done, Long.parseLong(words[6]));
      return new JobSeen(recording, after, Long.parseLong(words[3]), state);
    }
    throw new IllegalArgumentException(line);
  }

  private static String line(Object... words) {
    return Arrays.stream(words).map(String::valueOf).collect(Collectors.joining(" "));
  }

  private static Optional<String> choice(String word) {
    return word.equals(NOTHING) ? Optional.empty() : Optional.of(URLDecoder.decode(word, UTF_8));
  }

  /** An answer can be a sentence. */
  private static String word(Optional<String> choice) {
    return choice.map(text -> URLEncoder.encode(text, UTF_8).replace("-", "%2D")).orElse(NOTHING);
  }
}
