package sandstore.lab.command.shared;

import com.google.common.collect.EvictingQueue;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.Set;

/** Checks local files that a user names. */
public final class LocalFiles {
  private static final Set<String> STANDARD_INPUT =
      Set.of("-", "/dev/stdin", "/dev/fd/0", "/proc/self/fd/0");

  private LocalFiles() {}

  public static boolean isStandardInput(String typed) {
    return STANDARD_INPUT.contains(typed);
  }

  /** The last lines of a file in UTF-8; none if there is no such file. */
  public static List<String> lastLines(Path file, int limit) throws IOException {
    Queue<String> last = EvictingQueue.create(limit);
    try (var in =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
      in.lines().forEach(last::add);
    } catch (NoSuchFileException e) {
      return List.of();
    }
    return List.copyOf(last);
  }
}
