package sandstore.lab.reply;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Output of a running command. The user interface decides how to show it. */
public sealed interface Reply {
  /**
   * A result, both as text and as fields.
   *
   * @param kind what it is, e.g. {@code status}; becomes {@code "kind"} in JSON
   * @param fields for programs: strings, numbers, booleans, lists and maps of these
   * @param text for people: lines, which may hold the styles of {@link Style}
   * @param json the line asked for {@code --json}: show the fields, not the text
   * @param screen what it asks of an interactive screen
   */
  record Result(
      String kind, Map<String, ?> fields, List<String> text, boolean json, ScreenResult screen)
      implements Reply {
    public Result {
      text = text.stream().map(Style::sanitizeStyled).toList();
    }

    /** A result that is only printed. */
    public Result(String kind, Map<String, ?> fields, List<String> text, boolean json) {
      this(kind, fields, text, json, new ScreenResult.PrintOnly());
    }

    public Result(String kind, Map<String, ?> fields, List<String> text) {
      this(kind, fields, text, false);
    }
  }

  /**
   * A remark that is not part of a result.
   *
   * @param job present if it reports the start or the end of a job
   */
  record Note(String text, Optional<JobStatus> job) implements Reply {
    public Note {
      text = Style.sanitizeStyled(text);
    }

    public Note(String text) {
      this(text, Optional.empty());
    }

    /** Whether it reports a job that did not succeed. */
    public boolean jobFailed() {
      return job.flatMap(JobStatus::result).filter(end -> end.status() != 0).isPresent();
    }
  }

  /**
   * The progress of a long task.
   *
   * @param task e.g. {@code put /big}; one task's replies follow each other
   * @param done of {@code total}, in {@code unit}; {@code total} 0 = not known
   * @param unit {@code bytes}, {@code nodes}, ..
   * @param detail a few words that may change, e.g. which replicas
   */
  record Progress(String task, long done, long total, String unit, String detail) implements Reply {
    /** Whole percent, rounded down: 100 only when everything is done. */
    public int percent() {
      return total <= 0 ? 0 : (int) Math.min(100, (long) (100.0 * done / total));
    }

    /** {@code 156/300 MiB} or {@code 2/5 nodes}. An unknown total is left out. */
    public String amount() {
      if (unit.equals("bytes")) {
        return total <= 0 ? ByteSizes.of(done) : ByteSizes.of(done, total);
      }
      return done + (total <= 0 ? "" : "/" + total) + " " + unit;
    }
  }
}
