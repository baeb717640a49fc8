package sandstore.lessons.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The tour of the code must stay true: what it sends people to is there. */
class TourTest {
  private static final Pattern FILE =
      Pattern.compile("`([^`]+\\.(?:java|proto|md))`\\s+in\\s+`([^`]+)`");

  @Test
  void everyFileThatItNamesIsThere() throws IOException {
    String text;
    try (var in = TourTest.class.getResourceAsStream("/lessons/99-tour-of-the-code.md")) {
      text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
    List<MatchResult> named = FILE.matcher(text).results().toList();
    assertThat(named).hasSizeGreaterThan(10);
    for (MatchResult file : named) {
      try (var sources = Files.walk(Path.of("..", file.group(2), "src", "main"))) {
        assertThat(sources.filter(path -> path.endsWith(file.group(1))).toList())
            .as(file.group())
            .hasSize(1);
      }
    }
  }
}
