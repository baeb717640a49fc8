// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import sandstore.lab.process.LabHome;

/**
 * A temporary folder below a lab's home, for a test of a lesson, an exercise or a program. {@link
 * #close} deletes it; after a crash, the next lab does.
 *
 * @param like the settings of the lab that runs the test
 */
public record TrialFolder(LabSettings like, Path path) implements Closeable {
  /** Makes an empty folder whose name begins with this word. */
  public static TrialFolder create(LabSettings like, String prefix) throws IOException {
    Path trials = Files.createDirectories(LabHome.trials(like.home()));
    return new TrialFolder(like, Files.createTempDirectory(trials, prefix).toAbsolutePath());
  }

  /** Starts a lab that works in this folder, with a new home in it. Close the lab first. */
  public Lab startLab() throws IOException {
    return startLab(like.nodeFlags());
  }

  /** The same with other flags for the JVMs of its nodes. */
  public Lab startLab(List<String> nodeFlags) throws IOException {
    Path home = Files.createTempDirectory(path, "home");
    return new LocalLab(like.withFolders(home, path).withNodeFlags(nodeFlags));
  }

  @Override
  public void close() throws IOException {
    MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
  }
}
