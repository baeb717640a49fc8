// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.card;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.card.Card;

/**
 * Cuts Markdown into pieces that fit a card: between paragraphs if possible, or else between items,
 * sentences, lines or words. Pure.
 */
final class TextBreaks {
  private static final List<Pattern> BREAKS =
      Stream.of("\\n\\s*\\n", "\\n(?= *([-*]|\\d+\\.) )", "(?<=[^\\d][.!?])\\s+", "\\n", " ")
          .map(Pattern::compile)
          .toList();

  /**
   * Code blocks, tables, the passages of one interface, code, images, formulas and emphasis stay
   * whole.
   */
  private static final Pattern WHOLE =
      Pattern.compile(
          "(?sm)```.*?```|~~~.*?~~~|(?:^(?:\\|| {4})[^\\n]*\\n(?=\\|| {4}))*+^(?:\\|| {4})[^\\n]*|<in-(\\w+)>.*?</in-\\1>|`[^`]*`|!\\[[^]]*]\\([^)]*\\)|\\$[^$\\s][^$\\n]*(?<=\\S)\\$|\\*\\*.*?\\*\\*");

  private static final Pattern CODE_BLOCK = Pattern.compile("(?sm)^```[^`\\n]*\\n(.*?)^```$");

  private TextBreaks() {}

  /** The pieces, in order. A piece is too long only if it cannot be cut. */
  static List<String> pieces(String markdown, int firstRows) {
    List<String> pieces = new ArrayList<>();
    for (String rest = withShortCodeBlocks(markdown); !rest.isBlank(); ) {
      int end = end(rest, pieces.isEmpty() ? firstRows : Card.ROWS);
      pieces.add(rest.substring(0, end).stripTrailing());
      rest = rest.substring(end);
    }
    return pieces;
  }

  /** Divides each code block that is longer than a card into blocks of similar length. */
  private static String withShortCodeBlocks(String markdown) {
    return CODE_BLOCK
        .matcher(markdown)
        .replaceAll(block -> Matcher.quoteReplacement(divided(block.group(1).lines().toList())));
  }

  private static String divided(List<String> lines) {
    int blocks = Math.max(1, (lines.size() + Card.ROWS - 1) / Card.ROWS);
    return Lists.partition(lines, Math.max(1, (lines.size() + blocks - 1) / blocks)).stream()
        .map(some -> "```\n" + String.join("\n", some) + "\n```")
        .collect(Collectors.joining("\n\n"));
  }

  private static int end(String text, int rows) {
    if (CardLines.height(text) <= rows) {
      return text.length();
    }
    BitSet whole = new BitSet();
    WHOLE.matcher(text).results().forEach(found -> whole.set(found.start(), found.end()));
    int earliest = text.length();
    for (Pattern kind : BREAKS) {
      int best = 0;
      for (Matcher found = kind.matcher(text); found.find(); ) {
        String before = text.substring(0, found.start());
        if (whole.get(found.start()) || before.isBlank()) {
          continue;
        }
        earliest = Math.min(earliest, found.end());
        if (CardLines.height(before) > rows) {
          break;
        }
        best = found.end();
      }
      if (best > 0) {
        return best;
      }
    }
    return earliest;
  }
}
