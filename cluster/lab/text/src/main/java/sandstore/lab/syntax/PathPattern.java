// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.syntax;

import com.google.common.base.Splitter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * A word as a shell's pattern for paths: {@code {a,b}} gives alternatives, and each name between
 * slashes is a {@link NamePattern}.
 *
 * @param text has a backslash before each sign that was quoted
 */
public record PathPattern(String text) {
  /** No supported system has longer paths. */
  private static final int MAX_LENGTH = 4096;

  private static final int MAX_ALTERNATIVES = 1024;

  private static final String SIGNS = "\\*?[]!^-{},~";

  /** The pattern of a typed word. What was quoted or escaped there is plain. */
  public static PathPattern of(Word word) {
    String typed = word.typed();
    StringBuilder text = new StringBuilder();
    char quote = 0;
    int at = 0;
    while (at < typed.length()) {
      char c = typed.charAt(at++);
      if (quote == 0 ? c == '\'' || c == '"' : c == quote) {
        quote = quote == 0 ? c : 0;
        continue;
      }
      boolean escapes =
          c == '\\'
              && at < typed.length()
              && (quote == 0 || (quote == '"' && "\"\\".indexOf(typed.charAt(at)) >= 0));
      c = escapes ? typed.charAt(at++) : c;
      boolean isPlain = (quote != 0 || escapes) && SIGNS.indexOf(c) >= 0;
      text.append(isPlain ? "\\" : "").append(c);
    }
    return new PathPattern(text.toString());
  }

  /** Whether it can match anything but its own text. */
  public boolean hasWildcard() {
    return text.length() <= MAX_LENGTH
        && (!splitFirstList(text).isEmpty() || names().stream().anyMatch(NamePattern::hasWildcard));
  }

  /** Its names from left to right. Braces are plain characters here. */
  public List<NamePattern> names() {
    return Splitter.on('/').omitEmptyStrings().splitToStream(text).map(NamePattern::new).toList();
  }

  /**
   * The patterns that its braces stand for, in order.
   *
   * @throws UsageException if there are too many
   */
  public List<PathPattern> alternatives() {
    List<PathPattern> done = new ArrayList<>();
    Deque<String> open = new ArrayDeque<>(List.of(text));
    while (!open.isEmpty()) {
      String next = open.pop();
      List<String> split = splitFirstList(next);
      if (split.isEmpty() && !next.isEmpty()) {
        done.add(new PathPattern(next));
      }
      for (int i = split.size() - 1; i >= 0; i--) {
        open.push(split.get(i));
      }
      if (done.size() + open.size() > MAX_ALTERNATIVES) {
        throw new UsageException(
            "the braces give more than " + MAX_ALTERNATIVES + " names", "use * or [a-z] instead");
      }
    }
    return done;
  }

  /** One text for each member of the leftmost list in braces; none without such a list. */
  private static List<String> splitFirstList(String text) {
    Deque<List<Integer>> open = new ArrayDeque<>(); // the offsets of a brace and of its commas
    List<Integer> first = List.of();
    for (int at = 0; at < text.length(); at += text.charAt(at) == '\\' ? 2 : 1) {
      char c = text.charAt(at);
      if (c == '{') {
        open.push(new ArrayList<>(List.of(at)));
      } else if (c == ',' && !open.isEmpty()) {
        open.element().add(at);
      } else if (c == '}' && !open.isEmpty()) {
        List<Integer> marks = open.pop();
        if (marks.size() > 1 && (first.isEmpty() || marks.get(0) < first.get(0))) {
          marks.add(at);
          first = marks;
        }
      }
    }
    return first.isEmpty() ? List.of() : split(text, first);
  }

  private static List<String> split(String text, List<Integer> marks) {
    String before = text.substring(0, marks.get(0));
    String after = text.substring(marks.get(marks.size() - 1) + 1);
    List<String> texts = new ArrayList<>();
    for (int i = 1; i < marks.size(); i++) {
      texts.add(before + text.substring(marks.get(i - 1) + 1, marks.get(i)) + after);
    }
    return texts;
  }
}
