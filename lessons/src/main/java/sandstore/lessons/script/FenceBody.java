// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.script.NamedCondition.Kind;

/**
 * The text of a question or a task: prose, then choices, then clauses. A line that is indented
 * further continues a choice or a clause.
 *
 * <p>A choice or a keyword in an unusual spelling counts as one if the rest of the block leaves no
 * doubt. Otherwise the line is text, and a slip.
 */
final class FenceBody {
  private static final Pattern KEYWORD_LIKE =
      Pattern.compile("(check|hold|never|right|when|because)\\b[^:]{0,40}:.*");
  private static final Pattern CONDITION_LIKE =
      Pattern.compile(".*([=!<>]=|[<>] *[0-9]|\\w\\(|&&).*");
  private static final Pattern LETTER = Pattern.compile("(?i)[(\\[]?([a-z])(?:[)\\].:] *(.*))?");
  private static final String CHECKS = "check|hold|never";

  final SortedMap<String, String> choices = new TreeMap<>();
  final List<NamedCondition> clauses = new ArrayList<>();
  String because = "";

  /** Whether the answer is a number or a sentence. */
  boolean isOpen;

  Optional<ExpectedNumber> number = Optional.empty();

  /** For each line, the Markdown that learners read of it. */
  final List<String> shown;

  private final List<String> text = new ArrayList<>();
  private final List<String> lines;
  private final List<Optional<FenceLine>> forms;
  private final boolean isQuestion;
  private final int firstLine;
  private final int format;
  private final BiConsumer<Integer, String> wrong;
  private final Slips slips;

  /** The lines of the choices in an unusual spelling, by letter. */
  private final SortedMap<String, Integer> unusualChoices = new TreeMap<>();

  /**
   * @param firstLine of the text in the file, from 1
   * @param wrong gets the line and the message of each error
   */
  FenceBody(
      List<String> lines,
      boolean isQuestion,
      int firstLine,
      int format,
      BiConsumer<Integer, String> wrong,
      Slips slips) {
    this.lines = lines;
    this.forms = lines.stream().map(FenceLine::of).toList();
    this.shown = new ArrayList<>(Collections.nCopies(lines.size(), ""));
    this.isQuestion = isQuestion;
    this.firstLine = firstLine;
    this.format = format;
    this.wrong = wrong;
    this.slips = slips;
    for (int i = 0; i < lines.size(); ) {
      i = read(i);
    }
    unusualChoices.forEach(this::requireCondition);
  }

  /** Reads the item that begins in this line, and returns the index of the next one. */
  private int read(int at) {
    Optional<FenceLine> form = forms.get(at).filter(found -> counts(found, at));
    if (form.isEmpty()) {
      addText(at);
      return at + 1;
    }
    FenceLine item = form.get();
    if (item.is(FenceLine.CHOICE)) {
      addChoice(item, at);
    }
    int end = at + 1;
    for (; !item.is("answer") && end < lines.size() && continues(at, end); end++) {
      warnIfSwallowed(end);
      if (item.is(FenceLine.CHOICE)) {
        choices.merge(item.name(), lines.get(end).strip(), (a, b) -> a + " " + b);
      }
    }
    String rest = String.join("\n", lines.subList(at, end)).substring(item.start());
    if (item.is("because|needs|" + FenceLine.CHOICE)) {
      List<String> parts = rest.lines().toList();
      for (int i = 0; i < parts.size(); i++) {
        shown.set(at + i, parts.get(i).strip());
      }
    }
    addClause(item, rest, firstLine + at);
    return end;
  }

  private boolean continues(int first, int at) {
    return !lines.get(at).isBlank()
        && indent(at) > indent(first)
        && forms.get(at).filter(form -> counts(form, at)).isEmpty();
  }

  private int indent(int at) {
    return lines.get(at).length() - lines.get(at).stripLeading().length();
  }

  private boolean hasClauses() {
    return !clauses.isEmpty() || !because.isEmpty() || isOpen;
  }

  /** Whether the line is what it looks like. */
  private boolean counts(FenceLine form, int at) {
    if (form.is(FenceLine.CHOICE)) {
      return !hasClauses() && (form.usual() || (isQuestion && isNextChoice(form, at)));
    }
    if (form.is("answer") && format < 5) {
      return false;
    }
    // Before the first clause, a line that begins with a later keyword is prose, as in format 1.
    if (form.usual() && !(clauses.isEmpty() && form.is("stuck|step|needs"))) {
      return true;
    }
    if (isQuestion) {
      return form.is("when|because|answer|right")
          && (!choices.isEmpty() || isOpen || (form.is("answer") && isOpen(form.rest())))
          && !has(other -> other.usual() && other.spelling().equals(form.spelling()));
    }
    // Earlier formats read such a line as text, and a new check would change their grades.
    return isClauseOfTask(form)
        && (format >= Slips.STRICT
            || (hasClauses() && indent(at) == 0)
            || !has(other -> other.usual() && other.is(CHECKS)));
  }

  private boolean isNextChoice(FenceLine form, int at) {
    char next = choices.isEmpty() ? 'a' : (char) (choices.lastKey().charAt(0) + 1);
    return form.name().equals(String.valueOf(next))
        && (!choices.isEmpty() || !has(other -> other.is("answer") && isOpen(other.rest())))
        && forms.stream()
            .skip(at + 1L)
            .flatMap(Optional::stream)
            .noneMatch(later -> later.is(FenceLine.CHOICE) && later.name().equals(form.name()));
  }

  private boolean isClauseOfTask(FenceLine form) {
    return form.is(CHECKS + "|stuck")
        ? CONDITION_LIKE.matcher(form.rest()).matches()
        : form.is("type|step|needs")
            && has(other -> other.is(CHECKS) && other.name().equals(form.name()));
  }

  private boolean has(Predicate<FenceLine> test) {
    return forms.stream().flatMap(Optional::stream).anyMatch(test);
  }

  private void addText(int at) {
    String line = lines.get(at);
    if (KEYWORD_LIKE.matcher(line).matches()) {
      wrong.accept(
          firstLine + at,
          "a clause is written `check NAME: CONDITION` (hold, never and right likewise),"
              + " `when: CONDITION` or `because: TEXT`; names are small letters, digits, -");
    } else if (forms
        .get(at)
        .filter(form -> form.is("answer") && format < 5 && hasClauses())
        .isPresent()) {
      wrong.accept(firstLine + at, "answer needs format: 5");
    } else if (hasClauses()) {
      if (!line.isBlank()) {
        wrong.accept(firstLine + at, "text must come before the first clause");
      }
    } else {
      if (choices.isEmpty()) {
        warnIfSwallowed(at);
      } else if (!line.isBlank()) {
        slips.add(
            firstLine + at,
            "this line follows a choice, but is read as part of the question; begin a choice like"
                + " `c) TEXT`, or indent the line to continue one");
      }
      text.add(line);
      shown.set(at, line);
    }
  }

  private void warnIfSwallowed(int at) {
    forms
        .get(at)
        .filter(form ->
            isQuestion
                ? !choices.isEmpty() && form.is("answer|right|" + FenceLine.CHOICE)
                : isClauseOfTask(form))
        .ifPresent(form ->
            slips.add(
                firstLine + at,
                "this line is read as part of the text above it; if it is not, begin it with `%s`%s"
                    .formatted(form.spelling(), form.usual() ? " below the checks" : "")));
  }

  private void addChoice(FenceLine choice, int at) {
    if (choices.put(choice.name(), choice.rest()) != null) {
      wrong.accept(firstLine + at, "there are two choices " + choice.name());
    }
    if (!choice.usual()) {
      unusualChoices.put(choice.name(), firstLine + at);
    }
  }

  /** An earlier lab took such a choice for text, so its lesson may have no condition for it. */
  private void requireCondition(String letter, int line) {
    List<NamedCondition> right = of(Kind.RIGHT);
    if (!right.isEmpty() && right.stream().noneMatch(clause -> clause.name().equals(letter))) {
      slips.add(line, "this choice is never right, because it has no line `right " + letter + ":`");
      clauses.add(new NamedCondition(Kind.RIGHT, letter, "false", line, 1));
    }
  }

  private void addClause(FenceLine item, String rest, int line) {
    switch (item.word()) {
      case FenceLine.CHOICE -> {}
      case "answer" -> {
        if (choices.isEmpty() && isOpen(rest)) {
          openAnswer(rest.strip(), line);
        } else {
          fixAnswer(rest.strip(), line);
        }
      }
      case "because" -> {
        if (!isQuestion || !because.isEmpty()) {
          slips.add(
              line,
              isQuestion ? "this because replaces the one above it" : "a task shows no because");
        }
        because = rest.replaceAll("\\s*\n\\s*", " ").strip();
      }
      default -> {
        if (isQuestion && item.is("stuck")) {
          slips.add(line, "stuck does nothing in a question; it belongs to a try");
        }
        Kind kind = Kind.valueOf(item.word().toUpperCase(Locale.ROOT));
        clauses.add(new NamedCondition(kind, item.name(), rest, line, item.start() + 1));
      }
    }
  }

  /**
   * {@code answer: b} stands for {@code right b: true}, and {@code false} for the other choices.
   * The words of the choice may follow its letter.
   */
  private void fixAnswer(String answer, int line) {
    Matcher named = LETTER.matcher(answer);
    String letter = named.matches() ? named.group(1).toLowerCase(Locale.ROOT) : "";
    String choice = choices.get(letter);
    if (choice == null) {
      wrong.accept(
          line,
          "answer takes the letter of a choice above it; without choices, a number or the word sentence");
    } else if (named.group(2) != null
        && !named.group(2).isEmpty()
        && !named.group(2).equalsIgnoreCase(choice.strip())) {
      wrong.accept(line, "answer takes one letter; these words are not those of choice " + letter);
    }
    choices
        .keySet()
        .forEach(one ->
            clauses.add(
                new NamedCondition(Kind.RIGHT, one, String.valueOf(one.equals(letter)), line, 1)));
  }

  private static boolean isOpen(String answer) {
    return answer.matches("(?i)(a )?sentence\\.? *") || ExpectedNumber.beginsWithNumber(answer);
  }

  private void openAnswer(String answer, int line) {
    if (format < 6) {
      wrong.accept(line, "a number or a sentence as the answer needs format: 6");
    } else if (isOpen) {
      wrong.accept(line, "there are two answers");
    } else if (text.stream().filter(above -> above.matches(" *\\(?[0-9][.)] .*")).count() > 1
        && answer.matches("[1-9]")) {
      wrong.accept(line, "the lines above look like choices; give them letters, as in `a) TEXT`");
    }
    isOpen = true;
    try {
      number =
          Optional.of(answer).filter(ExpectedNumber::beginsWithNumber).map(ExpectedNumber::parse);
    } catch (UsageException e) {
      wrong.accept(line, "answer: " + e.getMessage());
    }
  }

  /** The prose as Markdown. */
  String text() {
    return String.join("\n", text).strip();
  }

  List<NamedCondition> of(Kind kind) {
    return clauses.stream().filter(c -> c.kind() == kind).toList();
  }
}
