// SPDX-License-Identifier: Apache-2.0
package sandstore.log;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import ch.qos.logback.core.rolling.RollingPolicyBase;
import ch.qos.logback.core.rolling.RolloverFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Renames a full log to {@code node1.log.1}, and that one to {@code .2}. Logback's own policies
 * read the whole path as a pattern, so they fail in a home whose name contains {@code %}.
 */
final class LogRotation extends RollingPolicyBase {
  @Override
  public String getActiveFileName() {
    return getParentsRawFileProperty();
  }

  @Override
  public void rollover() {
    String file = getActiveFileName();
    Path older = Path.of(file + ".1");
    try {
      if (Files.exists(older)) {
        Files.move(older, Path.of(file + ".2"), REPLACE_EXISTING);
      }
      Files.move(Path.of(file), older, REPLACE_EXISTING);
    } catch (IOException e) {
      throw new RolloverFailure("cannot rotate " + file, e);
    }
  }
}
