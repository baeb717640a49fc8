// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** What a local path names, after all links are followed. */
public enum FileType {
  FILE,
  FOLDER,
  PIPE,
  DEVICE,
  SOCKET;

  private static final int TYPE_MASK = 0170000;
  private static final int PIPE_TYPE = 0010000;
  private static final int SOCKET_TYPE = 0140000;

  /**
   * Examines a path.
   *
   * @throws java.nio.file.NoSuchFileException if there is no file, or a link to no file
   */
  public static FileType of(Path path) throws IOException {
    BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
    if (attributes.isDirectory()) {
      return FOLDER;
    }
    if (attributes.isRegularFile()) {
      return FILE;
    }
    int type = (int) Files.getAttribute(path, "unix:mode") & TYPE_MASK;
    return type == PIPE_TYPE ? PIPE : type == SOCKET_TYPE ? SOCKET : DEVICE;
  }
}
