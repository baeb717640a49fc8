package sandstore.lab.reply;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Output of a running command. The user interface decides how to show it. */
public sealed interface Reply {
  /**
   * A result, both as text and as fields.
   *
   * @param kind what it is, e.g. {@code status}; becomes {@code "kind"} in JSON
   * @param value for programs: a record with {@link ResultKind}, or {@link ReceivedFields}
   * @param text for people: lines, which may hold the styles of {@link Style}
   * @param json the line asked for {@code --json}: show the fields, not the text
   * @param screen what it asks of an interactive screen
   */
  record Result(String kind, Record value, List<String> text, boolean json, ScreenResult screen)
      implements Reply {
    public Result {
      text = text.stream().map(Style::sanitizeStyled).toList();
    }

    /** A result that asks nothing of the screen, unless the value is a {@link ScreenResult}. */
    public Result(String kind, Record value, List<String> text, boolean json) {
      this(
          kind,
          value,
          text,
          json,
          value instanceof ScreenResult screen ? screen : new ScreenResult.PrintOnly());
    }

    /** The same with the default kind of the value. */
    public Result(Record value, List<String> text, boolean json) {
      this(kindOf(value.getClass()), value, text, json);
    }

    /** A result that has no text. */
    public Result(Record value) {
      this(value, List.of(), true);
    }

    /** The default kind of a record with {@link ResultKind}. */
    public static String kindOf(Class<? extends Record> type) {
      return type.getAnnotation(ResultKind.class).value()[0];
    }

    /** The fields of {@code --json}: strings, numbers, booleans, and lists and maps of these. */
    public Map<String, ?> fields() {
      return value instanceof ReceivedFields received ? received.byName() : JsonLines.fields(value);
    }

    /** The value if it has this type, also if it comes from another process. */
    public <T extends Record> Optional<T> as(Class<T> type) {
      if (value instanceof ReceivedFields received && kind.equals(kindOf(type))) {
        return Optional.of(JsonLines.MAPPER.convertValue(received.byName(), type));
      }
      return Optional.of(value).filter(type::isInstance).map(type::cast);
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

  /** A remark that is not part of a result. {@code lab --json} prints it to standard error. */
  @ResultKind("note")
  record Remark(String text) {}

  /**
   * The progress of a long task. {@code lab --json} prints it to standard error.
   *
   * @param task such as {@code put /big}; one task's replies follow each other
   * @param total 0 if it is unknown
   * @param unit of {@code done} and {@code total}, such as {@code bytes}
   * @param detail a few words that may change, such as the replicas
   * @param chart the result so far, which a terminal draws above the bar
   */
  @ResultKind("progress")
  record Progress(
      String task,
      long done,
      long total,
      String unit,
      String detail,
      @JsonIgnore List<String> chart)
      implements Reply {
    public Progress {
      chart = chart.stream().map(Style::sanitizeStyled).toList();
    }

    /** Progress without a chart. */
    public Progress(String task, long done, long total, String unit, String detail) {
      this(task, done, total, unit, detail, List.of());
    }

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
