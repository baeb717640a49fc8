// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import com.google.common.collect.Sets;
import java.util.Comparator;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.node.Document;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HtmlBlock;
import sandstore.lab.syntax.SpellingSuggestion;
import sandstore.wire.rpc.RpcKinds;

/**
 * Finds the slips that change a lesson without an error: a fence, a comment or a keyword that the
 * lab takes for text, and a name that no event has.
 */
final class Misspellings {
  private static final Pattern KEYS = Pattern.compile(".*\\b(id|for|view)=.*");
  private static final Pattern COMMENT = Pattern.compile(" *<!-- *([A-Za-z]+) *(.*?)-->.*");
  private static final Pattern CLAUSE = Pattern.compile("([a-z]+)( [a-z0-9-]+)?: .*");
  private static final Pattern EVENT_KIND =
      Pattern.compile("event\\.kind *(?:[=!]=|in) *(\\[[^]]*]|'[^']*')");
  private static final Pattern QUOTED = Pattern.compile("'([^']*)'");

  private static final Set<String> COMMENTS =
      Set.of("card", "mark", "show", "moment", "practice", "highlight", "evidence");
  private static final Set<String> KEYWORDS =
      Set.of(
          "check", "hold", "never", "stuck", "right", "type", "step", "needs", "when", "because",
          "answer");
  private static final Set<String> WITH_CLAUSES = Set.of("try", "expect", "predict", "ask");
  private static final Set<String> WITH_COMMANDS = Set.of("lab", "solution", "wrong");

  /**
   * The kinds of operations that lessons test most. Others are reported only if they are near one.
   */
  private static final Set<String> OPERATIONS =
      Set.of(
          "get",
          "getRange",
          "put",
          "append",
          "stat",
          "list",
          "makeFolder",
          "remove",
          "rename",
          "copy",
          "settle",
          "setPolicy");

  /** From this format on, a misspelling is an error. */
  private static final int FORMAT = 5;

  private final Slips slips;
  private final int format;
  private int number;
  private int errorFrom;

  Misspellings(Slips slips, int format) {
    this.slips = slips;
    this.format = format;
  }

  /** Whether a comment is one of those that the lab reads. */
  static boolean isDirective(String comment) {
    Matcher found = COMMENT.matcher(comment);
    return found.matches()
        && COMMENTS.contains(found.group(1).toLowerCase(Locale.ROOT))
        && (found.group(2).isBlank() || found.group(2).startsWith(":"));
  }

  /** Checks the comments of a block of HTML. */
  void check(HtmlBlock html, int line) {
    number = line;
    errorFrom = FORMAT;
    for (String text : html.getLiteral().lines().toList()) {
      comment(text);
      number++;
    }
  }

  void check(FencedCodeBlock fence, int line) {
    number = line;
    // Format 5 has accepted the misspellings behind all other fences.
    boolean usual =
        "`".equals(fence.getFenceCharacter())
            && Objects.equals(fence.getOpeningFenceLength(), 3)
            && fence.getParent() instanceof Document;
    errorFrom = usual ? FORMAT : Slips.STRICT;
    String kind = BlockReader.kind(fence.getInfo());
    fence(kind, Objects.requireNonNullElse(fence.getInfo(), ""));
    for (String text : fence.getLiteral().lines().toList()) {
      number++;
      if (WITH_CLAUSES.contains(kind)) {
        clause(text);
      } else if (WITH_COMMANDS.contains(kind)) {
        command(text);
      }
    }
  }

  /** The name of a language can be two edits from that of a block: {@code bash} and {@code ask}. */
  private void fence(String kind, String info) {
    if (!BlockReader.kinds().contains(kind)) {
      boolean hasKeys = KEYS.matcher(info).matches();
      Optional<String> near = nearest(kind, BlockReader.kinds(), hasKeys ? 2 : 1);
      if (near.isPresent() || hasKeys) {
        report("there is no block " + kind + ", so learners read it as text", near);
      }
    }
  }

  private void comment(String line) {
    Matcher comment = COMMENT.matcher(line);
    if (!comment.matches()) {
      return;
    }
    String word = comment.group(1).toLowerCase(Locale.ROOT);
    String rest = comment.group(2).strip();
    if (!COMMENTS.contains(word)) {
      nearest(word, COMMENTS, rest.isEmpty() || rest.startsWith(":") ? 2 : 1)
          .ifPresent(near -> report("the comment " + word + " does nothing", Optional.of(near)));
    } else if (!word.equals("card") && !rest.isEmpty() && !rest.startsWith(":")) {
      report("this comment does nothing without a colon", Optional.of(word + ": " + rest));
    }
    eventKinds(line);
  }

  private void clause(String line) {
    Matcher clause = CLAUSE.matcher(line);
    if (clause.matches() && !KEYWORDS.contains(clause.group(1))) {
      nearest(clause.group(1), KEYWORDS, 1)
          .ifPresent(near -> report("there is no keyword " + clause.group(1), Optional.of(near)));
    }
    if (line.matches("(step|type) .*")) {
      command(line);
    }
    eventKinds(line);
  }

  private void eventKinds(String line) {
    Set<String> known = Sets.union(Set.copyOf(RpcKinds.all()), OPERATIONS);
    EVENT_KIND
        .matcher(line)
        .results()
        .flatMap(test -> QUOTED.matcher(test.group(1)).results())
        .map(quoted -> quoted.group(1))
        .filter(kind -> !known.contains(kind))
        .forEach(kind ->
            nearest(kind, known, kind.length() < 6 ? 1 : 2)
                .ifPresent(near -> report("no event has the kind " + kind, Optional.of(near))));
  }

  private void command(String line) {
    if (format < 5 && line.matches("[^#'\"]*\\{[a-z][\\w.]*}.*")) {
      report("a value in a command needs format: 5", Optional.empty());
    }
  }

  private static Optional<String> nearest(String word, Set<String> known, int edits) {
    String lower = word.toLowerCase(Locale.ROOT);
    ToIntFunction<String> distance =
        right -> SpellingSuggestion.distance(lower, right.toLowerCase(Locale.ROOT));
    return known.stream()
        .sorted(Comparator.comparingInt(distance).thenComparing(Comparator.naturalOrder()))
        .findFirst()
        .filter(right -> distance.applyAsInt(right) <= edits);
  }

  private void report(String message, Optional<String> near) {
    slips.add(
        number, message + near.map(right -> "; did you mean " + right + "?").orElse(""), errorFrom);
  }
}
