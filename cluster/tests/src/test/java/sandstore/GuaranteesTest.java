package sandstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each row of the page of guarantees cites tests, and these tests exist. */
class GuaranteesTest {
  private static final Pattern CITATION = Pattern.compile("`(\\w+Test\\.\\w+)`");
  private static final Pattern METHOD = Pattern.compile("void (\\w+)\\(");

  @Test
  void everyGuaranteeHasItsTest() throws IOException {
    List<String> rows =
        Files.readAllLines(Path.of("../docs/guarantees.md")).stream()
            .filter(line -> line.startsWith("| ") && !line.startsWith("| guarantee |"))
            .toList();
    Set<String> tests = testMethods();

    assertThat(rows).hasSizeGreaterThan(20);
    for (String row : rows) {
      List<String> cited = CITATION.matcher(row).results().map(test -> test.group(1)).toList();
      assertThat(cited).as(row).isNotEmpty().allMatch(tests::contains, "exists");
    }
  }

  /** All methods of test classes below {@code cluster}, as {@code Class.method}. */
  private static Set<String> testMethods() throws IOException {
    Set<String> tests = new HashSet<>();
    try (Stream<Path> files = ChangingFiles.walk(Path.of(".."))) {
      for (Path file : files.filter(f -> f.toString().endsWith("Test.java")).toList()) {
        String type = file.getFileName().toString().replace(".java", "");
        METHOD
            .matcher(Files.readString(file))
            .results()
            .forEach(m -> tests.add(type + "." + m.group(1)));
      }
    }
    return tests;
  }
}
