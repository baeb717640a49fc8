package sandstore.lab.command.shared;

import java.nio.file.Files;
import java.nio.file.Path;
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
}
