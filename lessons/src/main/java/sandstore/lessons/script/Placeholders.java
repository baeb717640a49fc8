package sandstore.lessons.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lessons.page.Formulas;

/**
 * Finds and fills braces in the prose of a lesson of format 2. Braces in other code blocks are plain
 * text, and so are those of a formula, and {@code \{}. Pure.
 */
public final class Placeholders {
  private static final Pattern FENCE = Pattern.compile("[ >]*+(`{3,}+(?![^\\n]*`)|~{3,}+)");
  private static final Pattern SENTENCE_BEGINS =
      Pattern.compile("(?:^|[.!?]\\s+|(?:^|\\n)[A-Z]\\w*:\\s+|\\n\\s*\\n\\s*)[*_]*$");

  private Placeholders() {}

  /** All braces of a text, in order. */
  public static List<Placeholder> in(String text) {
    List<Placeholder> all = new ArrayList<>();
    var unused =
        fill(
            text,
            brace -> {
              all.add(brace);
              return Optional.empty();
            });
    return List.copyOf(all);
  }

  /**
   * Replaces braces by values.
   *
   * @param value of a brace; empty: the neutral phrase is used
   */
  public static String fill(String text, Function<Placeholder, Optional<String>> value) {
    StringBuilder out = new StringBuilder();
    int at = 0;
    while (at < text.length()) {
      char c = text.charAt(at);
      int verbatim = Math.max(codeBlockLength(text, at), Formulas.lengthAt(text, at));
      if (verbatim > 0) {
        out.append(text, at, at + verbatim);
        at += verbatim;
      } else if (c == '\\' && text.startsWith("{", at + 1)) {
        out.append('{');
        at += 2;
      } else if (c == '{') {
        int end = end(text, at);
        Placeholder brace = brace(text, at, end);
        Optional<String> known = value.apply(brace);
        if (!brace.closed()) {
          out.append(c);
        } else if (known.isPresent()) {
          out.append(known.get());
        } else {
          appendNeutral(out, brace.neutral());
        }
        at = brace.closed() ? end + 1 : at + 1;
      } else {
        out.append(c);
        at++;
      }
    }
    return out.toString();
  }

  /** The length of the fenced block that begins at this position; 0 if none does. */
  private static int codeBlockLength(String text, int at) {
    if (at > 0 && text.charAt(at - 1) != '\n') {
      return 0;
    }
    Matcher opening = FENCE.matcher(text).region(at, text.length());
    if (!opening.lookingAt()) {
      return 0;
    }
    Matcher closing = Pattern.compile("(?m)\\n[ >]*+" + opening.group(1) + "+ *$").matcher(text);
    return (closing.find(opening.end()) ? closing.end() : text.length()) - at;
  }

  /** The position of the closing brace; -1 if there is none. Braces in quotes do not count. */
  private static int end(String text, int begin) {
    int depth = 0;
    char quote = 0;
    for (int i = begin; i < text.length(); i++) {
      char c = text.charAt(i);
      if (quote != 0) {
        quote = c == quote ? 0 : quote;
      } else if (c == '\'' || c == '"') {
        quote = c;
      } else if (c == '{') {
        depth++;
      } else if (c == '}' && --depth == 0) {
        return i;
      }
    }
    return -1;
  }

  private static Placeholder brace(String text, int begin, int end) {
    if (end < 0) {
      return new Placeholder("", "", begin + 1, begin + 1, false);
    }
    int phrase = begin + 1;
    boolean quoted = false;
    while (phrase < end && (quoted || text.charAt(phrase) != ';')) {
      quoted ^= text.charAt(phrase) == '\'';
      phrase++;
    }
    String fallback = phrase < end ? oneLine(text.substring(phrase + 1, end)) : "";
    return new Placeholder(
        oneLine(text.substring(begin + 1, phrase)), fallback, begin + 1, end, true);
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\s+", " ").strip();
  }

  /**
   * Appends a phrase without repeating its noun: {@code in term {term}} and {@code in t{term}}
   * become {@code in the term}. A sentence begins with a capital letter.
   */
  private static void appendNeutral(StringBuilder out, String phrase) {
    while (out.length() > 0 && Character.isLetter(out.charAt(out.length() - 1))) {
      out.setLength(out.length() - 1);
    }
    if (phrase.isEmpty()) {
      return;
    }
    String noun = phrase.substring(phrase.lastIndexOf(' ') + 1);
    Matcher repeated =
        Pattern.compile("(?i)(?<!\\w)(?:the )?" + Pattern.quote(noun) + " $").matcher(out);
    if (repeated.find()) {
      out.setLength(repeated.start());
    }
    boolean begins = SENTENCE_BEGINS.matcher(out).find();
    out.append(begins ? phrase.substring(0, 1).toUpperCase(Locale.ROOT) : phrase.substring(0, 1));
    out.append(phrase.substring(1));
  }
}
