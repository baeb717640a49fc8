// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The Git commit of the lab's sources. The jar of a zip records it. In a checkout, a recorded
 * commit would need a rebuild after each commit, so {@code lab --version} asks Git.
 */
final class SourceCommit {
  private static final String RESOURCE = "sandstore/shell/commit";

  private SourceCommit() {}

  /**
   * Records the commit for the jar of a zip.
   *
   * @param args the checkout, and a folder whose files go into the jar
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    Path file = Path.of(args[1], RESOURCE);
    Files.createDirectories(file.getParent());
    Files.writeString(file, ofCheckout(Path.of(args[0])));
  }

  /** The commit of this program, in the form of {@link #ofCheckout}. */
  static String ofThisLab() throws IOException, InterruptedException {
    URL recorded = SourceCommit.class.getResource("/" + RESOURCE);
    if (recorded != null) {
      return Resources.toString(recorded, UTF_8);
    }
    String root = System.getProperty("lab.root");
    return root == null ? "" : ofCheckout(Path.of(root));
  }

  /**
   * The abbreviated hash, with {@code -dirty} if a tracked file has changed. It is empty if Git is
   * missing or fails, or if the folder is not the top of a checkout.
   */
  static String ofCheckout(Path root) throws InterruptedException {
    if (!Files.exists(root.resolve(".git"))) {
      return ""; // Git would answer for a repository that contains the folder
    }
    ProcessBuilder command =
        new ProcessBuilder("git", "describe", "--always", "--dirty", "--abbrev=8", "--exclude=*")
            .directory(root.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    // In a hook of Git, these variables name another repository.
    command.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    try {
      Process git = command.start();
      try (InputStream output = git.getInputStream()) {
        String commit = new String(output.readAllBytes(), UTF_8).strip();
        return git.waitFor() == 0 ? commit : "";
      }
    } catch (IOException gitIsMissing) {
      return "";
    }
  }
}
