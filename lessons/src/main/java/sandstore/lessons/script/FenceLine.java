// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of a block that looks like a choice or a clause, however it is typed: indented, after a
 * bullet, in bold, or in capitals. {@link FenceBody} decides whether it is one. Pure.
 *
 * @param word the keyword, or {@link #CHOICE}
 * @param name of a check, or the letter of a choice; may be empty
 * @param start the position of the text that follows
 * @param usual whether it is typed as the manual shows it
 */
record FenceLine(String word, String name, String rest, int start, boolean usual) {
  static final String CHOICE = "choice";

  private static final String LEAD = "(?i) *+(?:[-*+\u2022\u2013] ++(?:\\[ ] ++)?)?(?:\\*\\*)?";
  private static final Pattern NAMED =
      Pattern.compile(
          LEAD
              + "(check|hold|never|stuck|right|type|step|needs) +([a-z0-9][a-z0-9-]*)"
              + "(?:\\*\\*)? *:(?:\\*\\*(?= ))? *(.*)");
  private static final Pattern BARE =
      Pattern.compile(LEAD + "(when|because|answer)()(?:\\*\\*)? *:(?:\\*\\*(?= ))? *(.*)");
  private static final Pattern LETTER =
      Pattern.compile(
          LEAD
              + "()[(\\[]?([a-z])(?:[)\\]](?:\\*\\*(?= ))? *|(?:\\.\\)|[.:])(?:\\*\\*)? +)(\\S.*)");

  /** Empty for a line of text. */
  static Optional<FenceLine> of(String line) {
    for (Pattern form : new Pattern[] {NAMED, BARE, LETTER}) {
      Matcher found = form.matcher(line);
      if (found.matches()) {
        String word =
            Objects.equals(form, LETTER) ? CHOICE : found.group(1).toLowerCase(Locale.ROOT);
        String name = found.group(2).toLowerCase(Locale.ROOT);
        String usual =
            word.equals(CHOICE) ? "(?=[a-e])" + name + "\\) +" : word + " *" + name + " *: *";
        return Optional.of(
            new FenceLine(
                word,
                name,
                found.group(3),
                found.start(3),
                line.substring(0, found.start(3)).matches(usual)));
      }
    }
    return Optional.empty();
  }

  boolean is(String words) {
    return word.matches(words);
  }

  /** How the manual writes its beginning. */
  String spelling() {
    return is(CHOICE) ? name + ")" : (word + " " + name).strip() + ":";
  }
}
