package sandstore.lessons.work;

import java.util.List;
import java.util.regex.Pattern;
import sandstore.lab.record.Recording;
import sandstore.lab.view.ClusterView;

/**
 * A learner's pass through one screen.
 *
 * @param lesson its id
 * @param edition of the lesson's text
 * @param screen from 1
 * @param completed how many tasks were done and questions answered, as the learner's lab counted
 * @param marks in order
 * @param recordings one for each cluster, in order
 */
public record ScreenPass(
    String lesson,
    String edition,
    int screen,
    int completed,
    List<LearnerAction> marks,
    List<Recording> recordings) {
  static final String TITLE = "sandstore work 1";

  /** File name of the marks. */
  public static final String MARKS = "marks.txt";

  /** A file with more marks is refused. */
  private static final int MOST_MARKS = 100_000;

  private static final Pattern ID = Pattern.compile("[a-z0-9][a-z0-9-]{0,63}");
  private static final Pattern EDITION = Pattern.compile("[0-9a-f]{64}");

  /** The view of a mark. It may be later than the mark's event, and even of the next cluster. */
  public ClusterView viewAt(LearnerAction.Reached reached) {
    boolean next = reached.view() < reached.after() && reached.recording() < recordings.size();
    return recordings.get(reached.recording() - (next ? 0 : 1)).viewAt(reached.view());
  }

  /** File name of a recording. */
  public static String recording(int number) {
    return number + ".rec";
  }

  /** The lines before the marks. */
  static List<String> head(String lesson, String edition, int screen) {
    return List.of(TITLE, "lesson " + lesson + " " + edition, "screen " + screen);
  }

  /** The line after the marks. */
  static String end(int completed) {
    return "done " + completed;
  }

  /**
   * Reads a pass from its files.
   *
   * @param lines of {@link #MARKS}
   * @param recordings from the same folder
   * @throws UngradableException if no lesson wrote these files; the message says why
   */
  public static ScreenPass read(List<String> lines, List<Recording> recordings)
      throws UngradableException {
    if (lines.isEmpty() || !lines.get(0).equals(TITLE)) {
      throw new UngradableException("is not the work of a lesson, or of a newer lab");
    }
    if (lines.size() > MOST_MARKS) {
      throw new UngradableException("is longer than a screen can be");
    }
    try {
      String[] lesson = words(lines, 1, "lesson", 3);
      String[] screen = words(lines, 2, "screen", 2);
      String[] done = words(lines, lines.size() - 1, "done", 2);
      if (!ID.matcher(lesson[1]).matches() || !EDITION.matcher(lesson[2]).matches()) {
        throw new IllegalArgumentException(lines.get(1));
      }
      List<LearnerAction> marks =
          lines.subList(3, lines.size() - 1).stream().map(LearnerAction::read).toList();
      if (recordings.isEmpty()
          || marks.stream().anyMatch(m -> m.recording() < 1 || m.recording() > recordings.size())) {
        throw new UngradableException("lacks a recording");
      }
      int number = Integer.parseInt(screen[1]);
      int completed = Integer.parseInt(done[1]);
      return new ScreenPass(
          lesson[1], lesson[2], number, completed, marks, List.copyOf(recordings));
    } catch (IllegalArgumentException e) {
      throw new UngradableException("is damaged");
    }
  }

  private static String[] words(List<String> lines, int line, String first, int many) {
    String[] words = line < lines.size() ? lines.get(line).split(" ") : new String[0];
    if (words.length != many || !words[0].equals(first)) {
      throw new IllegalArgumentException(first);
    }
    return words;
  }
}
