// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.file;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file that the lab keeps under a documented name in its home. The home can be any folder, so a
 * file of the user can have that name. The lab then leaves it alone, and keeps its own file in the
 * {@link #PRIVATE_FOLDER}.
 *
 * @param name relative to the home
 */
public record HomeFile(String name) {
  /** The subfolder of a home in which every name belongs to the lab. */
  public static final String PRIVATE_FOLDER = ".sandstore";

  /** Where to read the file. If the lab has not written it, that may be a file of the user. */
  public Path in(Path home) {
    return Files.exists(aside(home)) ? aside(home) : usual(home);
  }

  /** Its documented place. */
  public Path usual(Path home) {
    return home.resolve(name);
  }

  /** Its place while the user has the documented one. */
  public Path aside(Path home) {
    return home.resolve(PRIVATE_FOLDER).resolve(name);
  }
}
