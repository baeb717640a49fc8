// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import sandstore.lab.syntax.UsageException;

/** The place beside a lesson's file that has its images. */
@FunctionalInterface
public interface ImageFolder {
  /** For a lesson that comes from no folder. */
  ImageFolder NONE =
      name -> {
        throw new NoSuchFileException(name);
      };

  /**
   * Reads a file, but at most one byte more than {@link LessonImage#MOST_BYTES}.
   *
   * @param name a relative path without {@code ..}
   * @throws NoSuchFileException if the folder has no such file
   * @throws UsageException if the file may not be read
   */
  byte[] read(String name) throws IOException;

  /** A folder of a file system. A link must not lead out of it. */
  static ImageFolder at(Path folder) {
    return name -> {
      Path file = folder.resolve(name).toRealPath();
      if (!file.startsWith(folder.toRealPath()) || !Files.isRegularFile(file)) {
        throw new UsageException("it is no file inside the lesson's folder");
      }
      try (InputStream in = Files.newInputStream(file)) {
        return in.readNBytes(LessonImage.MOST_BYTES + 1);
      }
    };
  }
}
