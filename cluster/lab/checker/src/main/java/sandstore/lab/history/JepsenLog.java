package sandstore.lab.history;

import static sandstore.lab.history.HistoryException.excerpt;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads Jepsen's log and its {@code history.txt}. A line has a process, a type, a verb, a value and
 * an optional error. In a log, a date, a level, a thread and a logger name come first, in one of
 * four layouts. The reader skips other loggers and stack traces.
 */
final class JepsenLog {
  private static final Pattern ENTRY =
      Pattern.compile(
          "(?:\\d{4}-\\d\\d-\\d\\d[ T]\\d\\d:\\d\\d:\\d\\d\\S{0,20}\\s+)?"
              + "(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\\s+(\\S.*)");
  private static final Pattern OPERATIONS_LOGGER =
      Pattern.compile(
          "(?:jepsen\\.util\\s+-|\\[[^\\]]*\\]\\s.{0,80}?\\s?-\\s+jepsen\\.util|\\[[^\\]]*\\]\\s+jepsen\\.util:)"
              + "\\s+(.*)");
  private static final Pattern PORCUPINE = Pattern.compile("INFO\\s+jepsen\\.util\\s+-\\s.*");
  private static final Pattern OTHER_LOGGER =
      Pattern.compile("(?:\\[[^\\]]*\\]\\s+)?(?:.{0,80}?\\s-\\s+)?[\\w.$-]+(?::|\\s).*");
  private static final Pattern OPERATION =
      Pattern.compile(
          "(?:.{0,80}?\\s-\\s+)?:?([A-Za-z0-9_-]{1,40})\\s+:(invoke|ok|fail|info)\\s+:(\\S{1,40})(?:\\s+(.*?))?\\s*");

  /** An incomplete operation, or one with other text before it. */
  private static final Pattern PART =
      Pattern.compile(
          ":?[A-Za-z0-9_-]{0,40}(?:\\s+:\\S*(?:\\s.*)?)?|.*\\s:(?:invoke|ok|fail|info)(?:\\s.*)?");

  /** An operation in the rest of a line: a line end is missing. */
  private static final Pattern SECOND =
      Pattern.compile("(?:^|\\s):(?:invoke|ok|fail|info)\\s+:\\S");

  /** The start of a truncated log line. */
  private static final Pattern CUT_ENTRY = Pattern.compile("\\d{1,4}(?:-.*)?|[A-Z]{1,5}(?:\\s.*)?");

  private final String file;
  private final Consumer<HistoryEntry> consumer;
  private boolean log;
  private boolean afterError;
  private boolean porcupine = true;
  private boolean errorsOfCas;

  private JepsenLog(String file, Consumer<HistoryEntry> consumer) {
    this.file = file;
    this.consumer = consumer;
  }

  /** Whether the line belongs to such a file. */
  static boolean isLogLine(String line) {
    Matcher entry = ENTRY.matcher(line);
    return entry.matches() && entry.group(1).contains("jepsen")
        || !line.startsWith("{") && OPERATION.matcher(line).matches();
  }

  /**
   * Passes each entry to the consumer.
   *
   * @return the meaning of a failed compare-and-set in this file
   */
  static FailedCas entries(String file, String text, Consumer<HistoryEntry> consumer) {
    JepsenLog log = new JepsenLog(file, consumer);
    int from = 0;
    for (long number = 1; from < text.length(); number++) {
      int end = text.indexOf('\n', from);
      String line = text.substring(from, end < 0 ? text.length() : end);
      if (!line.isBlank()) {
        log.line(number, line, end < 0);
      }
      from = end < 0 ? text.length() : end + 1;
    }
    return log.porcupine && !log.errorsOfCas ? FailedCas.COMPARED : FailedCas.NOT_DONE;
  }

  private void line(long number, String line, boolean truncated) {
    Matcher entry = ENTRY.matcher(line);
    if (!entry.matches()) {
      Matcher operation = OPERATION.matcher(line);
      if (operation.matches() && !log) {
        porcupine = false;
        operation(number, operation);
      } else if (operation.matches()
          || !(log || afterError)
          || (!log && PART.matcher(line).matches())
          || (truncated && CUT_ENTRY.matcher(line).matches())) {
        throw noOperation(number);
      }
      return;
    }
    log = true;
    Matcher logged = OPERATIONS_LOGGER.matcher(entry.group(1));
    if (!logged.matches()) {
      if (truncated && !OTHER_LOGGER.matcher(entry.group(1)).matches()) {
        throw noOperation(number);
      }
      return;
    }
    Matcher operation = OPERATION.matcher(logged.group(1));
    if (operation.matches()) {
      porcupine &= PORCUPINE.matcher(line).matches();
      operation(number, operation);
    } else if (PART.matcher(logged.group(1)).matches()) {
      throw noOperation(number);
    }
  }

  private HistoryException noOperation(long number) {
    String expected = "process :invoke|:ok|:fail|:info :verb value";
    return new HistoryException(file, number, "this is not a line of a Jepsen log: " + expected);
  }

  private void operation(long number, Matcher m) {
    HistoryEntry.Type type = Objects.requireNonNull(HistoryEntry.type(m.group(2)));
    String verb = m.group(3);
    boolean nemesis = m.group(1).equals("nemesis");
    if (m.group(4) == null && type == HistoryEntry.Type.OK && verb.equals("read")) {
      throw new HistoryException(file, number, "this read was answered, but has no value");
    }
    String valueText = m.group(4) == null ? "nil" : m.group(4);
    Object value = null;
    boolean error = false;
    if (!nemesis) {
      EdnReader reader = new EdnReader(valueText, file, (int) number);
      value = typed(reader.next());
      String rest = reader.rest();
      if (!rest.isEmpty() && (type == HistoryEntry.Type.INVOKE || SECOND.matcher(rest).find())) {
        throw new HistoryException(file, number, "text after the value: " + excerpt(rest));
      }
      error = !rest.isEmpty() || (type != HistoryEntry.Type.INVOKE && valueText.startsWith(":"));
    }
    afterError = error;
    errorsOfCas |= error && type == HistoryEntry.Type.FAIL && verb.equals("cas");
    consumer.accept(new HistoryEntry(number, m.group(1), type, verb, "", value, true, -1, null));
  }

  /** Parses a bare word like a typed value. */
  private static @Nullable Object typed(@Nullable Object value) {
    if (value instanceof List<?> list) {
      return list.stream().map(JepsenLog::typed).toList();
    }
    return value instanceof HistoryValue v && v.kind() == HistoryValue.Kind.WORD
        ? HistoryValue.parse(v.text())
        : value;
  }
}
