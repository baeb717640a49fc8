// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.stream.Stream;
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
    return startLab(like.withFolders(like.home(), path));
  }

  /** Starts a lab with these settings, but with a new home in this folder. */
  public Lab startLab(LabSettings settings) throws IOException {
    Path home = Files.createTempDirectory(path, "home");
    return new LocalLab(settings.withFolders(home, settings.workingFolder()));
  }

  @Override
  public void close() throws IOException {
    regainAccess(path.toFile());
    MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
  }

  /** A program can leave folders that their owner may not change, as Go does in its cache. */
  private static void regainAccess(File folder) {
    if (Files.isDirectory(folder.toPath(), LinkOption.NOFOLLOW_LINKS)) {
      var _ = folder.setReadable(true) && folder.setWritable(true) && folder.setExecutable(true);
      Stream.ofNullable(folder.listFiles()).flatMap(Stream::of).forEach(TrialFolder::regainAccess);
    }
  }
}
