package sandstore.lab.command.shared;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocalPatternsTest {
  @TempDir private Path folder;

  @Test
  void eachShortPatternMatchesAsInTheJdk() throws IOException {
    List<String> names = List.of("a", "a*b", "aab", "ab", "abab", "b", "ba", "b😀a");
    for (String name : names) {
      Files.createFile(folder.resolve(name));
    }
    List<String> signs = List.of("a", "b", "*", "?", "[a*]", "\\*", "{ab,*a}");
    for (List<String> parts : Lists.cartesianProduct(Collections.nCopies(4, signs))) {
      String pattern = String.join("", parts);
      PathMatcher whole = folder.getFileSystem().getPathMatcher("glob:" + pattern);
      assertThat(LocalPatterns.names(folder, pattern))
          .as(pattern)
          .isEqualTo(names.stream().filter(name -> whole.matches(Path.of(name))).toList());
    }
  }

  @Test
  void aPatternWithManyStarsGetsAnAnswer() throws IOException {
    Files.createFile(folder.resolve("a".repeat(200)));
    assertThat(LocalPatterns.names(folder, "*a".repeat(100) + "b")).isEmpty();
    assertThat(LocalPatterns.names(folder, "*".repeat(4000) + "a")).hasSize(1);
  }
}
