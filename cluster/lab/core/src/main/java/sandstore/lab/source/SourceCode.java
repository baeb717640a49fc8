// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.source;

import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A source file without its comments and its prose. Pure.
 *
 * @param code of a string, it keeps only one that could be a path, in double quotes. The strings of
 *     a shell script are unchanged
 * @param included the paths of its lines {@code sandstore-include:} and {@code go:embed}
 * @param interpreter the words of its line {@code #!}, or else {@code sh}
 */
record SourceCode(Syntax syntax, String code, List<String> included, String interpreter) {
  private static final String QUOTED = "\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]++|\\\\.)*+'";
  private static final String LONG_QUOTED = "\"\"\".*?\"\"\"|'''.*?'''|" + QUOTED;
  private static final String SLASHES = "//[^\\n]*|/\\*.*?\\*/";
  private static final Pattern PATH = Pattern.compile("[\\p{L}\\p{N}_./@+-]{1,200}");
  private static final Pattern INCLUDE =
      Pattern.compile("(?im)^[ \\t]*(?:#|//)[ \\t]*(?:sandstore-include:|go:embed )(.*)$");
  private static final Pattern WORD = Pattern.compile("\"[^\"]+\"|[^\\s,]+");

  /** How a language writes comments and strings. */
  enum Syntax {
    PYTHON("py", "#[^\\n]*", LONG_QUOTED),
    JAVA("java", SLASHES, LONG_QUOTED),
    JAVASCRIPT("mjs js cjs ts mts", SLASHES, "`(?:[^`\\\\]++|\\\\.)*+`|" + QUOTED),
    GO("go", SLASHES, "`[^`]*+`|" + QUOTED),
    SHELL(
        "sh bash",
        "(?<![^\\s;])#[^\\n]*|<<-? *['\"]?(\\w+)[^\\n]*\\n(?:.*?\\n)??\\t*\\2(?=\\n|$)",
        "\\\\.|\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+'"),
    LIKE_C("c h cc cpp hpp cs kt scala rs swift zig dart php", SLASHES, LONG_QUOTED),
    LIKE_RUBY("rb pl pm ex exs jl cr nim", "#[^\\n]*", LONG_QUOTED),
    GO_MODULE("mod", SLASHES, QUOTED),
    /** It names no other file. */
    DATA("", ".+", QUOTED);

    private final String endings;
    private final Pattern tokens;

    Syntax(String endings, String comment, String string) {
      this.endings = endings;
      tokens = Pattern.compile("(?s)(" + comment + ")|" + string);
    }

    static Syntax ofName(String file) {
      String ending = file.substring(file.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
      return Stream.of(values())
          .filter(
              one -> file.contains(".") && (" " + one.endings + " ").contains(" " + ending + " "))
          .findFirst()
          .orElse(DATA);
    }

    /** The first line of an executable file names its language. */
    private static Syntax of(String file, String text) {
      Syntax named = ofName(file);
      if (!text.startsWith("#!") || (named != DATA && named != SHELL)) {
        return named;
      }
      String first = text.lines().findFirst().orElseThrow();
      if (first.contains("python")) {
        return PYTHON;
      }
      return first.contains("node") ? JAVASCRIPT : first.contains("sh") ? SHELL : LIKE_RUBY;
    }
  }

  static SourceCode of(String file, String text) {
    Syntax syntax = Syntax.of(file, text);
    String code =
        syntax
            .tokens
            .matcher(text)
            .replaceAll(token -> Matcher.quoteReplacement(replacement(syntax, token)));
    List<String> included =
        INCLUDE
            .matcher(text)
            .results()
            .flatMap(line -> WORD.matcher(line.group(1)).results())
            .map(word -> word.group().replace("\"", ""))
            .toList();
    String interpreter =
        text.startsWith("#!") ? text.lines().findFirst().orElseThrow().substring(2).strip() : "sh";
    return new SourceCode(syntax, code.replace("\\\n", " "), included, interpreter);
  }

  private static String replacement(Syntax syntax, MatchResult token) {
    if (token.group(1) != null) {
      return " ";
    }
    if (syntax == Syntax.SHELL) {
      return token.group();
    }
    String content = token.group().substring(1, token.group().length() - 1);
    return '"' + (PATH.matcher(content).matches() ? content : "") + '"';
  }

  /** The first group of each match in the code. */
  Stream<String> all(Pattern pattern) {
    return pattern.matcher(code).results().map(match -> match.group(1));
  }
}
