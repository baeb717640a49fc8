// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part;

import com.google.common.base.Ascii;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.lab.reply.Style;
import sandstore.proto.PartAnswer;
import sandstore.wire.part.LineProgram;

/** The program of a part, with its time limits and its error messages. */
final class PartProcess implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** Java and Go compile the file first. */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(20);

  private static final int MAX_LINE_LENGTH = 200;
  private static final Pattern ERROR =
      Pattern.compile("(?i)\\S.*(error|exception|not found).*|(error|exception).*");

  private final PartSource source;
  private final LineProgram program;

  PartProcess(PartSource source) throws IOException {
    this.source = source;
    program = source.program().orElseThrow().start(TIMEOUT, START_TIMEOUT);
  }

  /** See {@link LineProgram#exchange}. */
  PartAnswer exchange(String question, Function<String, PartAnswer> guard)
      throws InterruptedException {
    return program.exchange(question, guard);
  }

  /** What it has printed during the last question, without the path of its folder. */
  List<String> standardError() {
    return program.standardError().stream()
        .map(line ->
            Style.sanitize(
                Ascii.truncate(
                    line.replace(source.folder() + "/", "")
                        .replace("./" + source.name(), source.name())
                        .replace('\t', ' '),
                    MAX_LINE_LENGTH,
                    "…")))
        .toList();
  }

  /**
   * Of its standard error, the error and the place in its file. Python prints the innermost call
   * last, and others first.
   */
  List<String> ownError() {
    List<String> lines = standardError();
    List<String> innermostFirst =
        lines.stream().anyMatch(line -> line.startsWith("  File \""))
            ? Lists.reverse(lines)
            : lines;
    Optional<String> error =
        innermostFirst.stream()
            .filter(ERROR.asMatchPredicate())
            .findFirst()
            .or(() -> Streams.findLast(lines.stream()));
    Optional<String> place =
        innermostFirst.stream().filter(line -> line.contains(source.name())).findFirst();
    return Stream.concat(error.stream(), place.stream()).map(String::strip).distinct().toList();
  }

  @Override
  public void close() {
    program.close();
  }
}
