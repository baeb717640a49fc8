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
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

/** Checks local files that a user names. */
public final class LocalFiles {
  private static final Set<String> STANDARD_INPUT =
      Set.of("-", "/dev/stdin", "/dev/fd/0", "/proc/self/fd/0");

  private LocalFiles() {}

  public static boolean isStandardInput(String typed) {
    return STANDARD_INPUT.contains(typed);
  }

  /**
   * Checks that a file can be written, before any work is done for it.
   *
   * @throws UsageException with the reason
   */
  public static void requireWritable(Path path) {
    String shown = Style.sanitize(path.toString());
    Path folder = path.getParent();
    if (Files.isDirectory(path) || folder == null) {
      throw new UsageException(shown + " is a folder", "name a file in it");
    }
    if (!Files.isDirectory(folder)) {
      throw new UsageException(
          "there is no local folder " + Style.sanitize(folder.toString()), "make it first");
    }
    if (!Files.isWritable(Files.exists(path) ? path : folder)) {
      throw new UsageException("not allowed to write " + shown, "name a file in another folder");
    }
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
