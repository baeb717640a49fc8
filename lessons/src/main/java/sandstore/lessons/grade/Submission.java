package sandstore.lessons.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.collect.Streams;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.lab.record.Recording;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.BadTextException;
import sandstore.lab.text.TextFile;
import sandstore.lessons.work.ScreenPass;
import sandstore.lessons.work.Student;
import sandstore.lessons.work.UngradableException;
import sandstore.lessons.work.WorkNotes;

/**
 * A learner's work in one zip file.
 *
 * <pre>
 * submission.txt               the format, the student, the assignment, the time, and editions
 * elections/02/1.rec           a pass through a screen: one recording for each cluster
 * notes/exercise-raft.rec      what the student did in an item without screens
 * programs/raft/raft.py
 * </pre>
 *
 * @param folder of its files in the tree; empty or with a {@code /} at its end
 * @param student as {@code submission.txt} claims; each recording names its own
 * @param hints by lesson. Only format 1 has them here, as the learner's lab counted
 */
public record Submission(
    FileTree tree,
    String folder,
    Student student,
    Optional<Map<String, Integer>> hints,
    Cover cover) {
  static final String NAME = "submission.txt";
  static final String TITLE = "sandstore submission 2";
  static final String STUDENT = "student ";

  /**
   * What a submission says about itself. Those of version 1.3.0 and before say nothing.
   *
   * @param assignment its title; may be empty
   * @param items the titles of that assignment's items
   * @param time of the student's clock
   */
  public record Cover(String assignment, List<String> items, Optional<Instant> time) {
    public static final Cover NONE = new Cover("", List.of(), Optional.empty());

    private static final String ASSIGNMENT = "assignment ";
    private static final String ITEM = "item ";
    private static final String TIME = "submitted ";

    static Cover in(List<String> lines) throws UngradableException {
      try {
        return new Cover(
            values(lines, ASSIGNMENT).findFirst().orElse(""),
            values(lines, ITEM).toList(),
            values(lines, TIME).findFirst().map(time -> OffsetDateTime.parse(time).toInstant()));
      } catch (DateTimeParseException _) {
        throw new UngradableException("is damaged: " + NAME);
      }
    }

    private static Stream<String> values(List<String> lines, String key) {
      return lines.stream()
          .filter(line -> line.startsWith(key))
          .limit(MOST_COVER_LINES)
          .map(line -> Ascii.truncate(Style.sanitize(line.substring(key.length())), 2_000, ""));
    }

    List<String> lines() {
      return Streams.concat(
              Stream.of(ASSIGNMENT + assignment).filter(_ -> !assignment.isEmpty()),
              items.stream().map(item -> ITEM + item),
              time.stream().map(at -> TIME + at))
          .toList();
    }
  }

  private static final int MOST_COVER_LINES = 100;
  private static final String FIRST_TITLE = "sandstore submission 1";
  private static final Pattern PASS =
      Pattern.compile("([a-z0-9-]{1,64}/[0-9]{2,3})/(marks\\.txt|1\\.rec)");
  private static final Pattern HINTS = Pattern.compile("hints ([a-z0-9-]{1,64}) ([0-9]{1,4})");

  private static final int MOST_TEXT = 8 << 20;
  private static final int MOST_PER_SCREEN = 64 << 20;
  private static final int MOST_RECORDINGS = 50;

  /**
   * Reads {@value #NAME}.
   *
   * @throws UngradableException if it is no submission
   */
  static Submission in(FileTree tree, String folder) throws IOException, UngradableException {
    List<String> lines = text(tree, folder + NAME);
    if (lines.isEmpty() || !List.of(TITLE, FIRST_TITLE).contains(lines.getFirst())) {
      throw new UngradableException("is damaged, or a submission of a newer lab");
    }
    Student student = Student.NONE;
    Map<String, Integer> hints = new TreeMap<>();
    for (String line : lines) {
      Matcher matcher = HINTS.matcher(line);
      if (matcher.matches()) {
        hints.put(matcher.group(1), Integer.parseInt(matcher.group(2)));
      } else if (line.startsWith(STUDENT)) {
        student = Student.of(line.substring(STUDENT.length()));
      }
    }
    return new Submission(
        tree,
        folder,
        student,
        Optional.of(hints).filter(_ -> lines.contains(FIRST_TITLE)),
        Cover.in(lines));
  }

  /** The folders of its passes, in order: {@code elections/02}. */
  List<String> places() {
    return namesBelow("").stream()
        .map(PASS::matcher)
        .filter(Matcher::matches)
        .map(m -> m.group(1))
        .distinct()
        .toList();
  }

  /** The ids of the lessons and puzzles with a pass. */
  public List<String> lessons() {
    return places().stream()
        .map(place -> place.substring(0, place.indexOf('/')))
        .distinct()
        .toList();
  }

  /** The names of the files below a folder of the submission, without that folder. */
  List<String> namesBelow(String start) {
    String prefix = folder + start;
    return tree.namesFrom(prefix).stream().map(name -> name.substring(prefix.length())).toList();
  }

  /** A hash of these rules, the student, and the files below a folder; empty if one is unusable. */
  Optional<String> digest(String start, String rules) throws IOException {
    Hasher hash = Hashing.sha256().newHasher().putString(rules + "\0" + student.id(), UTF_8);
    int left = MOST_PER_SCREEN;
    try {
      for (String name : namesBelow(start)) {
        byte[] bytes = tree.bytes(folder + start + name, left);
        left -= bytes.length;
        hash.putString("\0" + name + "\0", UTF_8).putInt(bytes.length).putBytes(bytes);
      }
    } catch (UngradableException _) {
      return Optional.empty();
    }
    return Optional.of(hash.hash().toString());
  }

  /**
   * @throws UngradableException if the pass is damaged or too large
   */
  ScreenPass pass(String place) throws IOException, UngradableException {
    List<Recording> recordings = new ArrayList<>();
    int left = MOST_PER_SCREEN;
    for (int number = 1; number <= MOST_RECORDINGS; number++) {
      String name = place + "/" + ScreenPass.recording(number);
      if (!tree.has(folder + name)) {
        break;
      }
      byte[] bytes = tree.bytes(folder + name, left);
      left -= bytes.length;
      recordings.add(recording(name, bytes));
    }
    String marks = folder + place + "/" + ScreenPass.MARKS;
    return ScreenPass.read(recordings, tree.has(marks) ? text(tree, marks) : List.of());
  }

  /** The name of the file with the notes of an item. */
  public static String notesOf(Item item) {
    return "notes/" + item.title().replaceAll("[^\\p{Alnum}]+", "-") + ".rec";
  }

  /**
   * The notes of {@link SubmissionDraft#addNotes}; empty if there are none.
   *
   * @throws UngradableException if they are damaged, or those of another student
   */
  public Optional<WorkNotes> notes(Item item) throws IOException, UngradableException {
    String name = notesOf(item);
    if (!tree.has(folder + name)) {
      return Optional.empty();
    }
    WorkNotes notes = WorkNotes.of(recording(name, tree.bytes(folder + name, MOST_TEXT)));
    requireOwn(notes.student());
    return Optional.of(notes);
  }

  /** Throws unless the student of this submission has made a recording. */
  void requireOwn(Student recorded) throws UngradableException {
    if (!recorded.equals(student)) {
      throw new UngradableException(
          recorded.isKnown()
              ? "was recorded by " + recorded.id()
              : "was recorded before assignment start, without a student id");
    }
  }

  private static Recording recording(String name, byte[] bytes) throws UngradableException {
    try {
      return Recording.read(name, bytes);
    } catch (UsageException | BadTextException e) {
      throw new UngradableException("has an incomplete recording: " + e.getMessage());
    }
  }

  private static List<String> text(FileTree tree, String name)
      throws IOException, UngradableException {
    try {
      return TextFile.of(name, tree.bytes(name, MOST_TEXT)).lines();
    } catch (BadTextException e) {
      throw new UngradableException("is damaged: " + name);
    }
  }
}
