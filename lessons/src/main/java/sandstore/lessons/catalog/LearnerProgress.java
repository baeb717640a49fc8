package sandstore.lessons.catalog;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import sandstore.lab.process.EditableFile;
import sandstore.lab.process.LabHome;
import sandstore.wire.file.HomeFile;

/**
 * A learner's progress in the course. It is a text file that the learner can read and edit:
 *
 * <pre>
 * at elections 2                        resumes at the second screen
 * done elections 2026-03-01 hints 2     done; two hints in the best run
 * predicted elections/split c c         predicted c; it was c
 * wrote elections/why It has no quorum.  a sentence for the teacher
 * value elections/2.3{leader} node4     screen 2 has shown this value; back shows it again
 * </pre>
 *
 * Lines that this version does not know stay in the file.
 */
public final class LearnerProgress {
  private static final EditableFile FILE =
      new EditableFile(new HomeFile("lessons.txt"), LearnerProgress::isProgress, LabHome::replace);

  private static final Pattern LINE =
      Pattern.compile(
          "at [a-z0-9-]+ [0-9]+|done [a-z0-9-]+ [0-9]{4}-.*|(predicted|wrote|value) \\S+/.*");

  private static final String VALUE = "value ";
  private static final String HEADING =
      "# How far you are in the lessons. Remove a line to forget it.";

  /**
   * A prediction that was graded.
   *
   * @param of lesson and question: {@code elections/split}
   */
  public record Prediction(String of, String said, String was) {
    public boolean right() {
      return said.equals(was);
    }

    /** The id of the question alone. */
    public String question() {
      return of.substring(of.indexOf('/') + 1);
    }
  }

  private final Path home;

  /** The hints of each lesson as they were before this object first saved its end. */
  private final Map<String, Integer> earlierHints = new HashMap<>();

  /** True in a lesson for a class: then nothing is saved. */
  private final boolean presented;

  /** Each line by its first words: {@code at elections}. */
  private final Map<String, String> lines = new LinkedHashMap<>();

  /**
   * @param presented the lesson is shown to a class: it starts at its first screen, and nothing is
   *     saved
   */
  public LearnerProgress(Path home, boolean presented) {
    this.home = home;
    this.presented = presented;
    try {
      FILE.read(home).stream()
          .map(String::strip)
          .filter(l -> !l.isBlank() && !l.startsWith("#"))
          .forEach(l -> lines.put(key(l), l));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads the file in the lab's home; it may be missing. */
  public static LearnerProgress in(Path home) {
    return new LearnerProgress(home, false);
  }

  private static boolean isProgress(List<String> text) {
    return text.stream().anyMatch(line -> line.startsWith("# How far you are in the lessons"))
        || 2 * text.stream().map(String::strip).filter(LINE.asMatchPredicate()).count()
            > text.stream().filter(line -> !line.isBlank()).count();
  }

  private static String key(String line) {
    String[] words = line.split(" ", 3);
    return words.length < 2 ? words[0] : words[0] + " " + words[1];
  }

  /** The screen at which the lesson goes on, from 0; 0 if it was never started. */
  public synchronized int screen(String lesson) {
    return presented ? 0 : Math.max(0, lastNumber("at " + lesson) - 1);
  }

  public synchronized boolean hasBegun(String lesson) {
    return lines.containsKey("at " + lesson);
  }

  /** The lesson or puzzle that the learner has played last. Its line is the last of its kind. */
  public synchronized Optional<String> lastPlayed() {
    return lines.keySet().stream()
        .filter(key -> key.startsWith("at ") || key.startsWith("done "))
        .reduce((earlier, later) -> later)
        .map(key -> key.substring(key.indexOf(' ') + 1));
  }

  public synchronized boolean done(String lesson) {
    return lines.containsKey("done " + lesson);
  }

  /** The smallest number of hints in a finished run; -1 if it was never finished. */
  public synchronized int hints(String lesson) {
    return lastNumber("done " + lesson);
  }

  /** The number at the end of a line; -1 if there is none. */
  private int lastNumber(String key) {
    String line = lines.getOrDefault(key, "");
    String number = line.substring(line.lastIndexOf(' ') + 1);
    return number.matches("[0-9]{1,4}") ? Integer.parseInt(number) : -1;
  }

  /** The day on which it was last finished, as 2026-03-01; empty if never. */
  synchronized String day(String lesson) {
    String[] words = lines.getOrDefault("done " + lesson, "").split(" ");
    return words.length > 2 && words[2].matches("[0-9]{4}-[0-9]{2}-[0-9]{2}") ? words[2] : "";
  }

  public synchronized List<Prediction> predictions() {
    List<Prediction> all = new ArrayList<>();
    for (String line : presented ? List.<String>of() : lines.values()) {
      String[] words = line.split(" ");
      if (words.length == 4 && words[0].equals("predicted")) {
        all.add(new Prediction(words[1], words[2], words[3]));
      }
    }
    return all;
  }

  public List<Prediction> predictions(String lesson) {
    return predictions().stream().filter(p -> p.of().startsWith(lesson + "/")).toList();
  }

  public synchronized void at(String lesson, int screen) {
    keep("at " + lesson + " " + (screen + 1));
  }

  /** One run can finish twice, with its unaided task. So it is compared only with earlier runs. */
  public synchronized void finished(String lesson, int hints, LocalDate today) {
    if (!presented) {
      lines.remove("at " + lesson);
      lines.keySet().removeIf(k -> k.startsWith(VALUE + lesson + "/"));
    }
    int before = earlierHints.computeIfAbsent(lesson, this::hints);
    int fewest = before < 0 ? hints : Math.min(before, hints);
    keep("done %s %s hints %s".formatted(lesson, today, fewest));
  }

  /** Saves a graded prediction. Only the first answer to a question counts. */
  public synchronized void predicted(String lesson, String question, String said, String was) {
    String line = "predicted " + lesson + "/" + question + " " + said + " " + was;
    if (!lines.containsKey(key(line))) {
      keep(line);
    }
  }

  /** Saves the answer to a question that takes a sentence. Only the first one counts. */
  public synchronized void wrote(String lesson, String question, String sentence) {
    if (sentence(lesson, question).isEmpty()) {
      keep("wrote " + lesson + "/" + question + " " + sentence);
    }
  }

  /** The first sentence that the learner wrote for a question. */
  public synchronized Optional<String> sentence(String lesson, String question) {
    String key = "wrote " + lesson + "/" + question;
    return Optional.ofNullable(presented ? null : lines.get(key))
        .map(line -> line.substring(key.length()).strip())
        .filter(sentence -> !sentence.isEmpty());
  }

  /** Values that the lesson has shown, by place and expression. */
  public synchronized Map<String, String> values(String lesson) {
    Map<String, String> values = new LinkedHashMap<>();
    String begin = VALUE + lesson + "/";
    for (Map.Entry<String, String> line : lines.entrySet()) {
      String key = line.getKey();
      if (!presented && key.startsWith(begin)) {
        values.put(key.substring(begin.length()), line.getValue().substring(key.length()).strip());
      }
    }
    return values;
  }

  public synchronized void keepValue(String lesson, String place, String value) {
    keep((VALUE + lesson + "/" + place + " " + value).strip());
  }

  /**
   * @param places the beginning of the places whose values are removed
   */
  public synchronized void forgetValues(String lesson, String places) {
    if (!presented && lines.keySet().removeIf(k -> k.startsWith(VALUE + lesson + "/" + places))) {
      write();
    }
  }

  private void keep(String line) {
    if (!presented) {
      lines.remove(key(line)); // a changed line moves to the end
      lines.put(key(line), line);
      write();
    }
  }

  private void write() {
    List<String> text = new ArrayList<>();
    text.add(HEADING);
    text.addAll(lines.values());
    try {
      FILE.write(home, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
