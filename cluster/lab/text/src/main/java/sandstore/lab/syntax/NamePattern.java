// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.reply.Style;

/**
 * A shell's pattern for one file name (POSIX, Shell Command Language, "Pattern Matching Notation").
 * The JDK's glob differs from it: {@code [^a]} matches {@code a}, and there are no classes.
 *
 * <ul>
 *   <li>{@code *} matches any text, and {@code ?} one character.
 *   <li>{@code [a-z]} and {@code [[:digit:]]} match one character of a set; {@code [!a]} and {@code
 *       [^a]} match any other. A bracket that is not closed is a plain character.
 *   <li>A backslash makes the next character plain.
 *   <li>Only a plain dot matches the dot at the start of a name.
 * </ul>
 */
public final class NamePattern {
  private enum Wildcard implements IntPredicate {
    STAR,
    QUESTION_MARK;

    @Override
    public boolean test(int character) {
      return true;
    }
  }

  /** {@code [:digit:]}, {@code [=a=]} or {@code [.a.]} inside of brackets. */
  private static final Pattern CLASS = Pattern.compile("\\[(?::(\\w*):|([=.])(.)\\2)]");

  private static final Map<String, IntPredicate> CLASSES =
      Map.ofEntries(
          Map.entry("alnum", Character::isLetterOrDigit),
          Map.entry("alpha", Character::isLetter),
          Map.entry("ascii", c -> c < 128),
          Map.entry("blank", c -> c == ' ' || c == '\t'),
          Map.entry("cntrl", Character::isISOControl),
          Map.entry("digit", c -> c >= '0' && c <= '9'),
          Map.entry("graph", NamePattern::isVisible),
          Map.entry("lower", Character::isLowerCase),
          Map.entry("print", c -> !Character.isISOControl(c)),
          Map.entry("punct", c -> isVisible(c) && !Character.isLetterOrDigit(c)),
          Map.entry("space", Character::isWhitespace),
          Map.entry("upper", Character::isUpperCase),
          Map.entry("word", c -> c == '_' || Character.isLetterOrDigit(c)),
          Map.entry("xdigit", c -> c < 128 && Character.digit(c, 16) >= 0));

  private final String text;

  /** Each matches one character, except a star. */
  private final List<IntPredicate> parts = new ArrayList<>();

  private final StringBuilder plain = new StringBuilder();
  private boolean hasWildcard;
  private int at;

  /**
   * @throws UsageException if it names an unknown class
   */
  public NamePattern(String text) {
    this.text = text;
    while (at < text.length()) {
      if (readWildcard()) {
        hasWildcard = true;
      } else {
        int expected = readCharacter();
        plain.appendCodePoint(expected);
        parts.add(c -> c == expected);
      }
    }
  }

  public boolean hasWildcard() {
    return hasWildcard;
  }

  /** The only name that a pattern without a wildcard matches. */
  public String plainName() {
    return plain.toString();
  }

  /** Only the last star is ever retried, so many stars cost no more than one. */
  public boolean matches(String name) {
    if (name.startsWith(".") && !text.startsWith(".") && !text.startsWith("\\.")) {
      return false;
    }
    int[] characters = name.codePoints().toArray();
    int part = 0;
    int afterStar = -1;
    int starEnd = 0;
    int next = 0;
    while (next < characters.length) {
      if (part < parts.size() && parts.get(part).equals(Wildcard.STAR)) {
        afterStar = ++part;
        starEnd = next;
      } else if (part < parts.size() && parts.get(part).test(characters[next])) {
        part++;
        next++;
      } else if (afterStar >= 0) {
        part = afterStar;
        next = ++starEnd;
      } else {
        return false;
      }
    }
    return parts.subList(part, parts.size()).stream().allMatch(Wildcard.STAR::equals);
  }

  private boolean readWildcard() {
    int start = at;
    boolean found =
        switch (text.charAt(at++)) {
          case '*' -> parts.add(Wildcard.STAR);
          case '?' -> parts.add(Wildcard.QUESTION_MARK);
          case '[' -> text.indexOf(']', at) > 0 && readSet();
          default -> false;
        };
    at = found ? at : start;
    return found;
  }

  private boolean readSet() {
    boolean negated = text.startsWith("!", at) || text.startsWith("^", at);
    at += negated ? 1 : 0;
    List<IntPredicate> members = new ArrayList<>();
    while (at < text.length()) {
      if (text.charAt(at) == ']' && !members.isEmpty()) {
        at++;
        return parts.add(c -> members.stream().anyMatch(member -> member.test(c)) != negated);
      }
      members.add(readMember());
    }
    return false;
  }

  private IntPredicate readMember() {
    if (text.charAt(at) == '[') {
      Matcher named = CLASS.matcher(text).region(at, text.length());
      if (named.lookingAt()) {
        at = named.end();
        String name = named.group(1);
        return name == null ? c -> c == named.group(3).codePointAt(0) : characterClass(name);
      }
    }
    int first = readCharacter();
    if (!text.startsWith("-", at) || at + 1 == text.length() || text.startsWith("-]", at)) {
      return c -> c == first;
    }
    at++;
    int last = readCharacter();
    return c -> c >= first && c <= last;
  }

  private int readCharacter() {
    at += text.charAt(at) == '\\' && at + 1 < text.length() ? 1 : 0;
    int character = text.codePointAt(at);
    at += Character.charCount(character);
    return character;
  }

  private static IntPredicate characterClass(String name) {
    IntPredicate members = CLASSES.get(name);
    if (members == null) {
      throw new UsageException(
          "a pattern has no class [:" + Style.sanitize(name) + ":]",
          "patterns look like *.txt, part?.bin, [!ab]*, [[:digit:]]*");
    }
    return members;
  }

  private static boolean isVisible(int c) {
    return !Character.isISOControl(c) && !Character.isWhitespace(c);
  }
}
