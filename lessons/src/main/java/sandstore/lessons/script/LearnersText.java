package sandstore.lessons.script;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The text of a lesson for learners: without the parts for authors. Pure. */
public final class LearnersText {
  private static final String BEGIN = "<details";
  private static final String END = "</details>";

  /** Names a part of the picture. It is a comment, so older labs and Markdown viewers ignore it. */
  static final Pattern FOCUS = Pattern.compile("(?i) *<!-- *highlight *: *(\\w+) *-->\\s*");

  /** Says what the verdict on the next question shows. It is a comment, too. */
  static final Pattern EVIDENCE = Pattern.compile("(?i) *<!-- *evidence *:(.*)-->\\s*");

  /** Marks a copy in a pack. It stands with the hidden exhibits, so the edition stays the same. */
  private static final String PACKED = "<!-- packed without solutions -->";

  private LearnersText() {}

  static boolean isPacked(String text) {
    return text.contains(PACKED);
  }

  /** The text of a lesson without solutions and wrong paths. */
  public static String of(String text) {
    List<String> kept = new ArrayList<>();
    boolean forAuthors = false;
    for (String line : text.lines().toList()) {
      forAuthors |= line.strip().startsWith(BEGIN);
      if (!forAuthors) {
        kept.add(line);
      }
      forAuthors &= !line.contains(END);
    }
    return String.join("\n", kept).stripTrailing() + "\n";
  }

  /** The same, but with the hidden exhibits, because the lesson's commands read them. */
  public static String withExhibits(Lesson lesson) {
    String text = of(lesson.source());
    StringBuilder hidden = new StringBuilder();
    for (Lesson.Exhibit exhibit : lesson.exhibits()) {
      if (!text.contains("file=" + exhibit.name())) {
        hidden.append("\n" + fenced("exhibit file=" + exhibit.name(), exhibit.text()) + "\n");
      }
    }
    hidden.append(lesson.format() < 5 ? "" : PACKED + "\n");
    return hidden.isEmpty() ? text : text + "\n" + BEGIN + ">\n" + hidden + END + "\n";
  }

  /**
   * A code block whose fence is longer than each one in its text. The text ends with a line end.
   */
  static String fenced(String info, String text) {
    String fence = "```";
    while (text.contains(fence)) {
      fence += "`";
    }
    return fence + info + "\n" + text + fence;
  }

  /** SHA-256 of the learners' text, in hexadecimal. */
  static String edition(String text) {
    // Highlights and evidence change no question, so earlier work still counts.
    String graded =
        text.lines()
            .filter(FOCUS.asMatchPredicate().or(EVIDENCE.asMatchPredicate()).negate())
            .collect(Collectors.joining("\n"));
    return Hashing.sha256().hashString(of(graded), UTF_8).toString();
  }
}
