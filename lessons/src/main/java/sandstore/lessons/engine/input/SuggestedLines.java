// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.input;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.Word;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.TypedLine;

/** Recognises the commands that a lesson has in its file, with any values in their braces. Pure. */
public final class SuggestedLines {
  private static final String VALUE = "valueOfTheRun";

  private final List<Pattern> commands;

  public SuggestedLines(Lesson lesson) {
    Stream<TypedLine> offers =
        lesson
            .tasks()
            .flatMap(task -> task.offers().stream())
            .map(offer -> TypedLine.of(offer.condition()));
    commands =
        Stream.concat(lesson.lines(), offers)
            .flatMap(line -> Stream.of(line, line.filled(any -> Optional.of(VALUE))))
            .flatMap(line -> line.statements().stream())
            .map(SuggestedLines::words)
            .distinct()
            .map(SuggestedLines::pattern)
            .toList();
  }

  public boolean contains(Statement statement) {
    String words = words(statement);
    return commands.stream().anyMatch(command -> command.matcher(words).matches());
  }

  private static String words(Statement statement) {
    return statement.words().stream()
        .filter(word -> !word.asksForJson())
        .map(Word::text)
        .collect(Collectors.joining("\n"));
  }

  private static Pattern pattern(String words) {
    return Pattern.compile(
        Splitter.on(VALUE)
            .splitToStream(words)
            .map(Pattern::quote)
            .collect(Collectors.joining(".*")));
  }
}
