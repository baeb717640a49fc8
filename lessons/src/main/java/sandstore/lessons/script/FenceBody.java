package sandstore.lessons.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.script.NamedCondition.Kind;

/**
 * The text of a code block: prose up to the first keyword, then clauses. Indented lines continue a
 * clause.
 */
final class FenceBody {
  private static final Pattern NAMED =
      Pattern.compile(
          "(check|hold|never|stuck|right|type|step|needs) +([a-z0-9][a-z0-9-]*) *: *(.*)");
  private static final Pattern BARE = Pattern.compile("(when|because) *: *(.*)");
  private static final Pattern ANSWER = Pattern.compile("answer *: *(.*?)\\)? *");
  private static final Pattern KEYWORD_LIKE =
      Pattern.compile("(check|hold|never|right|when|because)\\b[^:]{0,40}:.*");
  private static final Pattern CHOICE = Pattern.compile("([a-e])\\) +(.*)");

  final List<String> text = new ArrayList<>();
  final SortedMap<String, String> choices = new TreeMap<>();
  final List<NamedCondition> clauses = new ArrayList<>();
  String because = "";

  /** Whether the answer is a number or a sentence. */
  boolean isOpen;

  Optional<ExpectedNumber> number = Optional.empty();

  private FenceBody() {}

  /**
   * @param firstLine of the text in the file, from 1
   * @param wrong gets the line and the message of each error
   */
  static FenceBody read(
      List<String> lines, int firstLine, int format, BiConsumer<Integer, String> wrong) {
    FenceBody body = new FenceBody();
    String choice = "";
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      int end = i + 1;
      Matcher bare = BARE.matcher(line);
      Matcher named = NAMED.matcher(line);
      Matcher chosen = CHOICE.matcher(line);
      Matcher answer = ANSWER.matcher(line);
      // Before the first clause, a line that begins with a later keyword is prose, as it is in
      // format 1.
      boolean prose = body.clauses.isEmpty() && line.matches("(stuck|step|needs) .*");
      if (bare.matches() || (named.matches() && !prose)) {
        while (end < lines.size() && continues(lines.get(end))) {
          end++;
        }
        Matcher keyword = bare.matches() ? bare : named;
        int column = keyword.start(keyword.groupCount()) + 1;
        String rest = String.join("\n", lines.subList(i, end)).substring(column - 1);
        body.add(keyword, rest, firstLine + i, column);
        i = end - 1;
      } else if (format >= 5
          && answer.matches()
          && body.choices.isEmpty()
          && isOpen(answer.group(1))) {
        body.openAnswer(answer.group(1), format, firstLine + i, wrong);
      } else if (format >= 5 && answer.matches()) {
        body.fixAnswer(answer.group(1), firstLine + i, wrong);
      } else if (KEYWORD_LIKE.matcher(line).matches()) {
        wrong.accept(
            firstLine + i,
            "a clause is written `check NAME: CONDITION` (hold, never and right likewise),"
                + " `when: CONDITION` or `because: TEXT`; names are small letters, digits, -");
      } else if (!body.clauses.isEmpty() || !body.because.isEmpty() || body.isOpen) {
        if (!line.isBlank()) {
          wrong.accept(firstLine + i, "text must come before the first clause");
        }
      } else if (chosen.matches()) {
        choice = chosen.group(1);
        if (body.choices.put(choice, chosen.group(2)) != null) {
          wrong.accept(firstLine + i, "there are two choices " + choice);
        }
      } else if (!choice.isEmpty() && continues(line)) {
        body.choices.merge(choice, line.strip(), (a, b) -> a + " " + b);
      } else {
        body.text.add(line);
      }
    }
    return body;
  }

  /**
   * {@code answer: b} stands for {@code right b: true}, and {@code false} for the other choices.
   */
  private void fixAnswer(String letter, int line, BiConsumer<Integer, String> wrong) {
    if (!choices.containsKey(letter)) {
      wrong.accept(
          line,
          "answer takes the letter of a choice above it; without choices, a number or the word sentence");
    }
    choices
        .keySet()
        .forEach(choice ->
            clauses.add(
                new NamedCondition(
                    Kind.RIGHT, choice, String.valueOf(choice.equals(letter)), line, 1)));
  }

  private static boolean isOpen(String answer) {
    return answer.equalsIgnoreCase("sentence") || ExpectedNumber.beginsWithNumber(answer);
  }

  private void openAnswer(String answer, int format, int line, BiConsumer<Integer, String> wrong) {
    if (format < 6) {
      wrong.accept(line, "a number or a sentence as the answer needs format: 6");
    } else if (isOpen) {
      wrong.accept(line, "there are two answers");
    }
    isOpen = true;
    try {
      number =
          Optional.of(answer).filter(ExpectedNumber::beginsWithNumber).map(ExpectedNumber::parse);
    } catch (UsageException e) {
      wrong.accept(line, "answer: " + e.getMessage());
    }
  }

  private static boolean continues(String line) {
    return !line.isEmpty() && Character.isWhitespace(line.charAt(0)) && !line.isBlank();
  }

  private void add(Matcher keyword, String rest, int line, int column) {
    String word = keyword.group(1);
    if (word.equals("because")) {
      because = rest.replaceAll("\\s*\n\\s*", " ").strip();
      return;
    }
    String name = keyword.groupCount() == 3 ? keyword.group(2) : "";
    Kind kind = Kind.valueOf(word.toUpperCase(Locale.ROOT));
    clauses.add(new NamedCondition(kind, name, rest, line, column));
  }

  /** The prose as Markdown. */
  String text() {
    return String.join("\n", text).strip();
  }

  List<NamedCondition> of(Kind kind) {
    return clauses.stream().filter(c -> c.kind() == kind).toList();
  }
}
