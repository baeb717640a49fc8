package sandstore.lessons.work;

import java.util.List;
import java.util.Optional;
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
 * @param tested how many predictions the run has decided, likewise
 * @param marks in order
 * @param help in this and all earlier passes; empty if the lab did not record help yet
 * @param recordings one for each cluster, in order
 */
public record ScreenPass(
    Student student,
    String lesson,
    String edition,
    int screen,
    int completed,
    int tested,
    List<LearnerAction> marks,
    Optional<List<HelpTaken>> help,
    List<Recording> recordings) {
  /** Up to version 1.2, the notes of a pass were in a file of this name. */
  public static final String MARKS = "marks.txt";

  static final String NO_WORK = "is not the work of a lesson, or of a newer lab";

  static final String TESTED = "tested ";

  private static final String MARKS_TITLE = "sandstore work 1";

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
    return List.of("lesson " + lesson + " " + edition, "screen " + screen);
  }

  /** The line after the marks. */
  static String end(int completed) {
    return "done " + completed;
  }

  /**
   * Reads a pass from its files.
   *
   * @param marksFile the lines of {@link #MARKS}, if there is one. They count only if the
   *     recordings have no notes
   * @throws UngradableException if no lesson wrote these files; the message says why
   */
  public static ScreenPass read(List<Recording> recordings, List<String> marksFile)
      throws UngradableException {
    if (recordings.isEmpty()) {
      throw new UngradableException("lacks a recording");
    }
    if (recordings.stream().map(Recording::notes).distinct().count() > 1) {
      throw new UngradableException("has recordings of different runs");
    }
    if (recordings.getFirst().notes().isEmpty() && marksFile.indexOf(MARKS_TITLE) == 0) {
      var notes = new WorkNotes(Student.NONE, marksFile.subList(1, marksFile.size()));
      return read(notes, Optional.empty(), recordings);
    }
    WorkNotes notes = WorkNotes.of(recordings.getFirst());
    return read(notes, Optional.of(HelpTaken.in(notes.lines())), recordings);
  }

  private static ScreenPass read(
      WorkNotes notes, Optional<List<HelpTaken>> help, List<Recording> recordings)
      throws UngradableException {
    List<String> lines = notes.lines();
    if (lines.size() > MOST_MARKS) {
      throw new UngradableException("is longer than a screen can be");
    }
    try {
      String[] lesson = words(lines, 0, "lesson", 3);
      String[] screen = words(lines, 1, "screen", 2);
      String[] done = words(lines, lines.size() - 1, "done", 2);
      if (!ID.matcher(lesson[1]).matches() || !EDITION.matcher(lesson[2]).matches()) {
        throw new IllegalArgumentException(lines.getFirst());
      }
      List<LearnerAction> marks =
          lines.subList(2, lines.size() - 1).stream()
              .filter(line -> !HelpTaken.isLine(line) && !line.startsWith(TESTED))
              .map(LearnerAction::read)
              .toList();
      if (marks.stream().anyMatch(m -> m.recording() < 1 || m.recording() > recordings.size())) {
        throw new UngradableException("lacks a recording");
      }
      return new ScreenPass(
          notes.student(),
          lesson[1],
          lesson[2],
          Integer.parseInt(screen[1]),
          Integer.parseInt(done[1]),
          (int) lines.stream().filter(line -> line.startsWith(TESTED)).count(),
          marks,
          help,
          List.copyOf(recordings));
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
