// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.SpellingSuggestion;
import sandstore.lab.syntax.UsageException;

/**
 * The lines of an assignment such as {@code Pass mark: 60 %}. Each line that resembles a setting is
 * read, or is reported to {@link Findings}.
 */
final class AssignmentSettings {
  private static final String DEFAULT_PASS_MARK = "50 %";
  private static final String PASS_MARK_NAME = "pass(?:ing)?[ -]?(?:marks?|grade|score|threshold)";

  private enum Key {
    PASS_MARK("Pass mark: 60 %", PASS_MARK_NAME),
    STUDENT_ID("Student id: your e-mail address", "student[ -]?ids?"),
    DUE("Due: 2027-01-15 23:59 Europe/Berlin", "due(?: date)?|deadline"),
    LATE_PENALTY("Late penalty: 10 % per day", "late[ -]?penalty"),
    ATTEMPTS("Attempts: best, last or first", "attempts?");

    private final String example;
    private final String names;

    Key(String example, String names) {
      this.example = example;
      this.names = "(?i)" + names;
    }

    String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    String hint() {
      return "write it on a line of its own, like this: " + example;
    }
  }

  private static final Pattern SETTING = Pattern.compile("([\\p{L} -]{1,24}?) ?[:=] ?(.*)");
  private static final Pattern NAMES_PASS_MARK = Pattern.compile("(?i)\\b" + PASS_MARK_NAME);
  private static final Pattern BARE_PASS_MARK =
      Pattern.compile("(?i)pass(ing)?([ -]?(mark|grade|score))?\\W{1,3}[0-9].*");

  /** A student passes, and not a program its tests. */
  private static final Pattern SPEAKS_OF_PASSING =
      Pattern.compile(
          "(?i)\\bpass(?:e[sd]|ing)?(?: ?[^\\w ]|$| (?:with|at|if|from|is|you|requires|needs"
              + "|(?:th[ei]s? )(?:assignment|week|homework|sheet))\\b)"
              + "|^(?:minimum|threshold|required)[\\w ]{0,12}:");

  private static final Pattern NUMBER =
      Pattern.compile("(?i)(" + Points.NUMBER + ")( ?" + Points.UNIT + ")?");
  private static final Pattern SPEAKS_OF_TIME =
      Pattern.compile(
          "(?i)\\b(due(?! to)|deadline)\\b|\\b(late|penalty)\\b.*[0-9]|[0-9].*\\blate\\b");

  private record Line(int number, String text) {}

  private final Findings findings;
  private final ListMultimap<Key, Line> values = ArrayListMultimap.create();
  private final List<Line> prose = new ArrayList<>();

  AssignmentSettings(Findings findings) {
    this.findings = findings;
  }

  /** Takes a line that is no item, and returns whether it stays in the text for the students. */
  boolean add(String plain, int number) {
    Matcher setting = SETTING.matcher(plain);
    for (Key key : Key.values()) {
      if (setting.matches() && setting.group(1).matches(key.names)) {
        values.put(key, new Line(number, setting.group(2)));
        return key != Key.PASS_MARK && key != Key.STUDENT_ID;
      }
    }
    if (BARE_PASS_MARK.matcher(plain).matches()) {
      throw findings.mistake(number, "this looks like a pass mark", Key.PASS_MARK.hint());
    }
    prose.add(new Line(number, plain));
    return true;
  }

  /** The numbers of the lines with the due date, the penalty and the rule for attempts. */
  List<Integer> linesForStudents() {
    return Stream.of(Key.DUE, Key.LATE_PENALTY, Key.ATTEMPTS)
        .filter(key -> values.get(key).size() == 1)
        .map(key -> values.get(key).getFirst().number())
        .toList();
  }

  boolean isOn(int number) {
    return values.values().stream().anyMatch(line -> line.number() == number);
  }

  boolean hasPassMark() {
    return values.containsKey(Key.PASS_MARK);
  }

  private Optional<Line> single(Key key, List<Line> lines) {
    if (lines.size() > 1) {
      throw findings.mistake(lines.get(1).number(), twice(key, lines), "");
    }
    return lines.stream().findFirst();
  }

  private static String twice(Key key, List<Line> lines) {
    return "line %s has the setting \"%s\" already"
        .formatted(lines.getFirst().number(), key.label());
  }

  private <T> T at(Line line, Function<String, T> reader) {
    try {
      return reader.apply(line.text());
    } catch (UsageException e) {
      throw findings.mistake(line.number(), String.valueOf(e.getMessage()), e.hint());
    }
  }

  String idRule() {
    List<Line> lines = values.get(Key.STUDENT_ID);
    if (lines.size() > 1) {
      findings.unclear(lines.get(1).number(), twice(Key.STUDENT_ID, lines), "");
    }
    return lines.isEmpty() ? "" : Style.sanitize(lines.getLast().text());
  }

  /** In points. No sentence may tell the students another pass mark. */
  double passMark(double total) {
    double mark =
        at(
            single(Key.PASS_MARK, values.get(Key.PASS_MARK)).orElse(new Line(1, DEFAULT_PASS_MARK)),
            text -> Points.passMark(text, total));
    for (Line line : prose) {
      boolean named = NAMES_PASS_MARK.matcher(line.text()).find() || resembles(Key.PASS_MARK, line);
      if (named || (!hasPassMark() && SPEAKS_OF_PASSING.matcher(line.text()).find())) {
        List<Double> amounts =
            NUMBER
                .matcher(line.text())
                .results()
                .filter(number -> number.group(2) != null || (named && !hasPassMark()))
                .map(number -> Points.amount(number.group(), total).orElse(-1.0))
                .toList();
        if (!amounts.isEmpty() && !amounts.contains(mark)) {
          findings.misread(
              line.number(),
              "this looks like a pass mark, but the lab would use " + Points.text(mark) + " points",
              Key.PASS_MARK.hint());
        }
      }
    }
    return mark;
  }

  /** Whether the line has a colon after a misspelt name of the setting. */
  private static boolean resembles(Key key, Line line) {
    Matcher setting = SETTING.matcher(line.text());
    return setting.matches()
        && SpellingSuggestion.distance(setting.group(1).toLowerCase(Locale.ROOT), key.label())
            <= key.label().length() / 4;
  }

  Optional<DueDate> deadline(double total) {
    List<Line> dates = values.get(Key.DUE);
    List<Line> penalties = readable(Key.LATE_PENALTY, DueDate::isPenalty);
    if (penalties.isEmpty()) {
      if (dates.size() == 1 && DueDate.isDate(dates.getFirst().text())) {
        values.get(Key.LATE_PENALTY).stream()
            .filter(line -> Points.isAmountIn(line.text()))
            .forEach(line -> looksLike(Key.LATE_PENALTY, line));
        return Optional.of(DueDate.read(dates.getFirst().text(), true));
      }
      dates.forEach(line ->
          findings.onlyText(
              line.number(), dates.size() > 1 ? "there can be one due date" : Key.DUE.hint()));
      return Optional.empty();
    }
    Line penalty = single(Key.LATE_PENALTY, values.get(Key.LATE_PENALTY)).orElseThrow();
    Line date =
        single(Key.DUE, dates)
            .orElseThrow(() ->
                findings.mistake(
                    penalty.number(), "a late penalty needs a due date", Key.DUE.hint()));
    DueDate due = at(date, text -> DueDate.read(text, false));
    return Optional.of(at(penalty, text -> due.withPenalty(text, total)));
  }

  AttemptRule attempts() {
    List<Line> lines = readable(Key.ATTEMPTS, text -> rule(text).isPresent());
    values.get(Key.ATTEMPTS).stream()
        .filter(line -> !lines.contains(line) && namesRule(line.text()))
        .forEach(line -> looksLike(Key.ATTEMPTS, line));
    return single(Key.ATTEMPTS, lines).flatMap(line -> rule(line.text())).orElse(AttemptRule.BEST);
  }

  private static Optional<AttemptRule> rule(String text) {
    return Stream.of(AttemptRule.values())
        .filter(rule -> text.matches("(?i)(the )?" + rule + "( one| attempt)?( counts)?\\.?"))
        .findFirst();
  }

  private static boolean namesRule(String text) {
    String word = text.toLowerCase(Locale.ROOT);
    return word.matches(".*\\b(best|last|first|latest|highest|newest)\\b.*")
        || Stream.of(AttemptRule.values())
            .anyMatch(rule -> SpellingSuggestion.distance(word, rule.toString()) <= 1);
  }

  /** The lines of a setting that the lab can read. The others are only text. */
  private List<Line> readable(Key key, Predicate<String> isValue) {
    values.get(key).stream()
        .filter(line -> !isValue.test(line.text()))
        .forEach(line -> findings.onlyText(line.number(), key.hint()));
    return values.get(key).stream().filter(line -> isValue.test(line.text())).toList();
  }

  private void looksLike(Key key, Line line) {
    findings.unclear(
        line.number(),
        "this looks like the setting \"" + key.label() + "\", but is only text",
        key.hint());
  }

  /** Reports the sentences that resemble a setting which the file lacks. */
  void checkProse() {
    for (Line line : prose) {
      for (Key key : List.of(Key.STUDENT_ID, Key.DUE, Key.LATE_PENALTY, Key.ATTEMPTS)) {
        String rest =
            line.text()
                .replaceFirst(
                    resembles(key, line)
                        ? "^[^:=]*. ?"
                        : "(?i)(?:^|^.*[.;] )(?:the )?(?:"
                            + key.names
                            + ")\\W+(?:(?:is|on|by|of) )?",
                    "");
        if (!values.containsKey(key) && !rest.equals(line.text()) && isValue(key, rest, line)) {
          looksLike(key, line);
        }
      }
      if (SPEAKS_OF_TIME.matcher(line.text()).find() && !values.containsKey(Key.LATE_PENALTY)) {
        boolean late = Points.isAmountIn(line.text());
        if (late || !values.containsKey(Key.DUE)) {
          findings.onlyText(line.number(), (late ? Key.LATE_PENALTY : Key.DUE).hint());
        }
      }
    }
  }

  private static boolean isValue(Key key, String text, Line line) {
    return switch (key) {
      case PASS_MARK, STUDENT_ID -> resembles(key, line) || text.matches("(?i)your\\b.*");
      case DUE -> DueDate.isDate(text);
      case LATE_PENALTY -> DueDate.isPenalty(text);
      case ATTEMPTS -> rule(text).isPresent();
    };
  }
}
