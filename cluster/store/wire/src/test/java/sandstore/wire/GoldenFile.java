package sandstore.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Compares a text with a file in {@code src/test/resources}. With {@code -Dgolden=write}, it writes
 * the file first.
 */
public final class GoldenFile {
  private static final Path FOLDER = Path.of("src/test/resources");
  private static final String SEPARATOR = "----\n";

  private GoldenFile() {}

  /** Turns the input of a scenario into its trace. */
  public interface Player {
    String play(String input) throws InterruptedException;
  }

  /** Compares the text with the file {@code NAME.txt}. */
  public static void verify(String name, String text) {
    Path file = FOLDER.resolve(name + ".txt");
    String lines = text.endsWith("\n") ? text : text + "\n";
    try {
      if ("write".equals(System.getProperty("golden"))) {
        Files.createDirectories(file.getParent());
        Files.writeString(file, lines);
      }
      assertThat(lines).as("%s; -Dgolden=write updates it", file).isEqualTo(Files.readString(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Plays the file {@code NAME.txt}. It has an input, a line {@code ----}, and the expected trace.
   */
  public static void play(String name, Player player) throws IOException {
    String input = Files.readString(FOLDER.resolve(name + ".txt")).split(SEPARATOR, 2)[0];
    try {
      verify(name, input + SEPARATOR + player.play(input));
    } catch (InterruptedException e) {
      throw new AssertionError("the scenario was interrupted", e);
    }
  }

  /** One test for each scenario file of a folder. */
  public static List<DynamicTest> playAll(String folder, Player player) throws IOException {
    try (Stream<Path> files = Files.list(FOLDER.resolve(folder))) {
      return files
          .sorted()
          .map(file -> folder + "/" + file.getFileName().toString().replace(".txt", ""))
          .map(name -> DynamicTest.dynamicTest(name, () -> play(name, player)))
          .toList();
    }
  }
}
