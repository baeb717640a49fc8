// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.page;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.node.Code;
import org.commonmark.parser.beta.InlineContentParser;
import org.commonmark.parser.beta.InlineContentParserFactory;
import org.commonmark.parser.beta.InlineParserState;
import org.commonmark.parser.beta.ParsedInline;
import org.commonmark.parser.beta.Scanner;

/**
 * Finds formulas in TeX's notation, so that their braces, asterisks and backslashes stay as the
 * author typed them. They are shown as code. Two prices, as in {@code $5 or $6}, are no formula.
 */
public final class Formulas implements InlineContentParserFactory {
  private static final int LONGEST = 500;
  private static final Pattern FORMULA =
      Pattern.compile(
          "\\$\\$[^$`]+\\$\\$"
              + "|\\$[^\\s$`][^$`\\n]*(?<=\\S)\\$(?![0-9])"
              + "|\\\\\\([^`\\n]*?[{\\\\^_=][^`\\n]*?\\\\\\)"
              + "|\\\\[a-zA-Z]+(?:\\{(?:[^{}`\\n]|\\{[^{}`\\n]*+})*+})+");

  /** The length of the formula that begins at this position; 0 if none does. */
  public static int lengthAt(CharSequence text, int position) {
    if ("$\\".indexOf(text.charAt(position)) < 0) {
      return 0;
    }
    Matcher formula =
        FORMULA.matcher(text).region(position, Math.min(text.length(), position + LONGEST));
    return formula.lookingAt() ? formula.end() - position : 0;
  }

  @Override
  public Set<Character> getTriggerCharacters() {
    return Set.of('$', '\\');
  }

  @Override
  public InlineContentParser create() {
    return Formulas::parse;
  }

  private static ParsedInline parse(InlineParserState state) {
    Scanner scanner = state.scanner();
    var start = scanner.position();
    StringBuilder ahead = new StringBuilder();
    for (; scanner.hasNext() && ahead.length() < LONGEST; scanner.next()) {
      ahead.append(scanner.peek());
    }
    scanner.setPosition(start);
    String formula = ahead.substring(0, lengthAt(ahead, 0));
    formula.chars().forEach(_ -> scanner.next());
    return formula.isEmpty()
        ? ParsedInline.none()
        : ParsedInline.of(new Code(formula.replace('\n', ' ')), scanner.position());
  }
}
