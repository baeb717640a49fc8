// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.part.example.PartJson;
import sandstore.lab.part.example.PartRule;
import sandstore.lab.reply.WordWrap;
import sandstore.lab.text.ResourceText;
import sandstore.wire.part.PartKind;

/**
 * Writes the file with which a learner begins: the task, the contract, a rule, and the loop that
 * answers. Pure.
 */
public final class PartStarter {
  /** The first line of a starter has these words and the kind, so its file can have any name. */
  static final String MARK = "A part of Sandstore: ";

  private static final int COMMENT_WIDTH = 96;

  private static final String PYTHON_LOOP =
      """


      for line in sys.stdin:
          print(json.dumps(decide(json.loads(line))), flush=True)
      """;

  private PartStarter() {}

  /** What {@code part new} writes for a part, in each language. */
  public static List<String> all(PartKind kind) {
    return List.of(python(kind), java(PartExample.of(kind).getFirst()));
  }

  static String python(PartKind kind) {
    return header(kind, "# ")
        + "import json\nimport sys\nfrom typing import Any\n\n\n"
        + ResourceText.of(PartStarter.class, kind.word() + ".py")
            .replaceFirst("(?s).*?(?=def )", "")
        + PYTHON_LOOP;
  }

  static String java(PartExample example) {
    return header(example.kind(), "// ")
        + """
        import java.io.*;
        import java.nio.charset.*;
        import java.util.*;
        import java.util.regex.*;
        import java.util.stream.*;

        class Main {
          public static void main(String[] args) throws IOException {
            new %s().serve();
          }
        }

        %s
        // What follows is the same in each part. You need not read it.

        %s
        %s\
        """
            .formatted(
                example.newRule().getClass().getSimpleName(),
                example.source(),
                declarations(PartRule.class),
                declarations(PartJson.class));
  }

  private static String header(PartKind kind, String comment) {
    PartExercise exercise = PartExercise.of(kind);
    Stream<String> lines =
        Stream.of(
            MARK + kind.word(),
            "",
            exercise.task(),
            "Goal: " + exercise.goal(),
            "",
            exercise.contract(),
            "The answer may have a \"reason\", which the lab shows. Print debug output to standard error;  part list  shows it.",
            "",
            "A question:",
            PartContract.line(PartContract.sample(kind)).replace(",", ", "));
    return lines
        .flatMap(text -> new WordWrap(character -> 1).lines(text, COMMENT_WIDTH).stream())
        .map(text -> (comment + text).stripTrailing() + "\n")
        .collect(Collectors.joining());
  }

  /** The source of a class, without its package and its imports. */
  static String declarations(Class<?> type) {
    return ResourceText.of(PartStarter.class, "sources/" + type.getSimpleName() + ".java")
        .replaceFirst("(?s).*?(?=/\\*\\*)", "")
        .replaceFirst("(?m)^public ", "");
  }
}
