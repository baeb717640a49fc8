// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;

/**
 * Types the indented blocks of the README and of the pages that the index lists under Learn. A
 * block that begins with no command is output. The previous command must have printed its lines in
 * that order, but the numbers and the nodes may differ, and three dots stand for the rest of a
 * line.
 */
@Tag("slow")
class ManualExamplesTest {
  private static final Path README = Path.of("../README.md");
  private static final Path INDEX = Path.of("docs/README.md");
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)#]+)");
  private static final Pattern BLOCK = Pattern.compile("(?<=\n\n)(?: {4}.*\n)+");
  private static final Pattern FOR_THE_SHELL = Pattern.compile("lab-shell/lab|mvn ");

  /** These need the reader's own program or puzzles, so they are only parsed. */
  private static final Pattern NEEDS_OWN_FILES =
      Pattern.compile(
          "exercise (run|walk|grade)|up raft --rules|put raft\\.py|puzzle (submit|.*--puzzles)");

  private final List<String> printed = new CopyOnWriteArrayList<>();

  static Stream<Path> pages() throws IOException {
    String index = Files.readString(INDEX);
    String learn = index.substring(index.indexOf("## Learn"), index.indexOf("## Teach"));
    return Stream.concat(
        Stream.of(README),
        LINK.matcher(learn).results().map(link -> INDEX.resolveSibling(link.group(1))));
  }

  @ParameterizedTest
  @MethodSource("pages")
  void theExamplesWork(Path page, @TempDir Path folder) throws IOException {
    Files.copy(README, folder.resolve("README.md"));
    try (Lab lab = new LocalLab(TestNodes.settings(folder))) {
      for (List<String> block : blocks(page)) {
        if (lab.spec(firstWord(block.get(0))).isPresent()) {
          block.forEach(line -> type(lab, line));
        } else if (!FOR_THE_SHELL.matcher(block.get(0)).lookingAt()) {
          assertPrinted(block);
        }
      }
    }
  }

  private void type(Lab lab, String line) {
    if (NEEDS_OWN_FILES.matcher(line).lookingAt()) {
      assertThat(lab.findError(line)).as("%s", line).isEmpty();
      return;
    }
    printed.clear();
    var result = lab.run(line, this::collect);

    assertThat(result.status()).as("%s: %s", line, result.message()).isZero();
  }

  private void assertPrinted(List<String> block) {
    List<String> rest = shapes(printed);
    for (String shown : shapes(block)) {
      rest = rest.stream().dropWhile(line -> !fits(line, shown)).toList();
      assertThat(rest).as("%s in %s", shown, printed).isNotEmpty();
      rest = rest.subList(1, rest.size());
    }
  }

  private static boolean fits(String line, String shown) {
    return shown.endsWith("...") ? line.startsWith(shown.replace("...", "")) : line.equals(shown);
  }

  private void collect(Reply reply) {
    if (reply instanceof Reply.Result result) {
      printed.addAll(result.text());
    }
  }

  private static List<List<String>> blocks(Path page) throws IOException {
    return BLOCK
        .matcher(Files.readString(page))
        .results()
        .map(block -> block.group().lines().map(String::strip).toList())
        .toList();
  }

  private static String firstWord(String line) {
    return line.replaceFirst("[ ;].*", "");
  }

  private static List<String> shapes(List<String> lines) {
    return lines.stream()
        .map(line -> Style.strip(line).strip())
        .map(line ->
            line.replaceAll("node\\d+((,| and)? node\\d+)*", "NODES").replaceAll("\\d+", "N"))
        .toList();
  }
}
