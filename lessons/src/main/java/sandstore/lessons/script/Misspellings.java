// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.syntax.SpellingSuggestion;
import sandstore.wire.rpc.RpcKinds;

/**
 * Finds the slips that change a lesson without an error: a fence, a comment or a keyword that the
 * lab takes for text, and a name that no event has. Pure.
 */
public final class Misspellings {
  private static final Pattern FENCE = Pattern.compile(" {0,3}``` *([^`\\s]*)(.*)");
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

  private final String file;
  private final int format;
  private final List<LintError> found = new ArrayList<>();
  private int number;

  private Misspellings(String file, int format) {
    this.file = file;
    this.format = format;
  }

  /**
   * The slips of a lesson, in order. From format 5 on, they are errors, and the reader has refused
   * them.
   */
  public static List<LintError> of(Lesson lesson) {
    return in(lesson.file(), lesson.format(), LessonMarkup.lines(lesson.source()));
  }

  static List<LintError> in(String file, int format, List<String> lines) {
    Misspellings slips = new Misspellings(file, format);
    Optional<String> block = Optional.empty();
    for (String line : lines) {
      slips.number++;
      Matcher fence = FENCE.matcher(line);
      if (fence.matches()) {
        block = block.isPresent() ? Optional.empty() : Optional.of(fence.group(1));
        block.ifPresent(kind -> slips.fence(kind, fence.group(2)));
      } else if (block.isEmpty()) {
        slips.comment(line);
      } else if (WITH_CLAUSES.contains(block.get())) {
        slips.clause(line);
      } else if (WITH_COMMANDS.contains(block.get())) {
        slips.command(line);
      }
    }
    return List.copyOf(slips.found);
  }

  /** The name of a language can be two edits from that of a block: {@code bash} and {@code ask}. */
  private void fence(String kind, String keys) {
    if (!BlockReader.kinds().contains(kind)) {
      boolean hasKeys = KEYS.matcher(kind + keys).matches();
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
    found.add(
        new LintError(
            file,
            number,
            1,
            message + near.map(right -> "; did you mean " + right + "?").orElse("")));
  }
}
