// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import com.google.common.io.MoreFiles;
import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.glossary.Glossary;
import sandstore.lab.glossary.Term;
import sandstore.lessons.catalog.LessonCatalog;

/**
 * Parses the lines that the lab recommends: in help, the glossary, the hints for habits, and the
 * texts in all sources. A text recommends a line if a clause begins with a command, and either has
 * an option or goes on with a verb such as "shows".
 */
class RecommendedLinesTest {
  private static final Path ROOT = Path.of("../../..");
  private static final Pattern TEXT = Pattern.compile("\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"(\\s*\\+)?");
  private static final Pattern VERB =
      Pattern.compile(
          " (returns|leaves|adds|waits|shows|lists|says|makes|starts|ends|takes|begins|plays|explains|prints|helps|removes|stores|fetches|keeps|brings|goes|opens|lets|delivers|writes|checks|judges|first|and|or|for|to|if|with|in|as|on a)\\b.*");

  /** A sentence about a command has such words. */
  private static final Pattern PROSE =
      Pattern.compile(
          "\\b(until|new|longer|as ls|is|are|has|needs?|of|the|a|an|it|not|one|that|than|only|was|without)\\b(?<![/-]\\w{1,4})|->$|[%{\\[`\\\\]|\\.\\.");

  @TempDir private static Path folder;
  private static Lab lab;

  @BeforeAll
  static void open() {
    lab = new LocalLab(new LabSettings(folder, Path.of("/no/java"), "", List.of(), folder));
  }

  @AfterAll
  static void close() {
    lab.close();
  }

  /** A text may name a command without its arguments, or have a placeholder for a value. */
  private static void assertParse(Stream<String> lines, int atLeast) {
    List<String> all = lines.distinct().toList();
    assertThat(all).hasSizeGreaterThan(atLeast);
    assertThat(
            all.stream()
                .flatMap(line ->
                    lab
                        .findError(line)
                        .filter(error ->
                            !error.message().matches(".*( is missing.*|['\"][A-Z+]+['\"].*)"))
                        .map(error -> line + " => " + error.message())
                        .stream()))
        .isEmpty();
  }

  private static boolean beginsWithCommand(String clause) {
    return lab.spec(clause.split(" ", 2)[0]).isPresent();
  }

  @Test
  void inHelpAndTheGlossary() {
    Stream<String> examples =
        lab.commands().stream()
            .flatMap(name ->
                Lists.reverse(List.of(lab.spec(name).orElseThrow().usageMessage().footer()))
                    .stream()
                    .takeWhile(line -> line.startsWith("  ")))
            .map(line -> line.strip().replaceFirst("   .*", ""))
            .filter(RecommendedLinesTest::beginsWithCommand);
    assertParse(Stream.concat(examples, Glossary.TERMS.stream().map(Term::line)), 200);
  }

  @Test
  void inTheHintsForHabits() throws IOException {
    String rules =
        Resources.toString(Resources.getResource(Lab.class, "habits.txt"), StandardCharsets.UTF_8);
    assertParse(
        quoted(rules)
            .filter(line -> !line.startsWith("$"))
            .map(line -> line.replaceAll("(?<!-l)\\$[12]", "2").replace("$1", "")),
        30);
  }

  @Test
  void inLessons() {
    assertParse(
        LessonCatalog.own().all().stream()
            .flatMap(lesson -> quoted(lesson.source().replace("```", "")))
            .filter(
                line -> beginsWithCommand(line) && !line.contains("{") && !line.equals("kill -9")),
        80);
  }

  private static Stream<String> quoted(String text) {
    return Pattern.compile("`([^`]+)`")
        .matcher(text)
        .results()
        .map(m -> m.group(1).replaceAll("\\s+", " "));
  }

  @Test
  void inMessages() throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> sources = Files.find(ROOT, 4, (path, about) -> path.endsWith("src"))) {
      for (Path source :
          sources.filter(path -> !path.toString().contains("node_modules")).toList()) {
        for (Path file : MoreFiles.fileTraverser().breadthFirst(source.resolve("main"))) {
          if (file.toString().endsWith(".java")) {
            TEXT.matcher(Files.readString(file).replaceAll("\"\\s*\\+\\s*\"", ""))
                .results()
                .forEach(text -> lines.addAll(recommended(text.group(1))));
          }
        }
      }
    }
    assertParse(lines.stream(), 150);
  }

  private static List<String> recommended(String text) {
    return Splitter.onPattern("[;:,.] |[()]|   ")
        .trimResults()
        .splitToStream(text)
        .filter(clause -> clause.contains(" --") || VERB.matcher(clause).find())
        .map(clause -> VERB.matcher(clause).replaceFirst("").replaceFirst("[.,']$", ""))
        .filter(
            line -> !PROSE.matcher(line).find() && !line.contains("'") && beginsWithCommand(line))
        .toList();
  }
}
