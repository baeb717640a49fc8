// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.JsonLines;
import tools.jackson.core.JacksonException;

/**
 * The results of programs and lessons that this build of the lab has graded. With them, a student
 * sees her points without a new run, and grading continues after Ctrl-C.
 *
 * @param folder empty if nothing is saved
 * @param reads false ignores the saved results, and replaces them
 */
public record SavedVerdicts(Optional<Path> folder, boolean reads) {
  public static final SavedVerdicts NONE = new SavedVerdicts(Optional.empty(), false);

  private static final Logger LOG = LoggerFactory.getLogger(SavedVerdicts.class);

  /** Those of a lab's home. */
  public static SavedVerdicts in(Path home, boolean reads) {
    long build = new File(System.getProperty("lab.jar", "")).lastModified();
    return new SavedVerdicts(
        Optional.of(LabHome.privateFile(home, "verdicts").resolve(Long.toString(build))), reads);
  }

  Optional<ItemResult> find(String digest) {
    Optional<Path> file =
        folder.filter(_ -> reads).map(f -> f.resolve(digest)).filter(Files::exists);
    try {
      return file.isEmpty()
          ? Optional.empty()
          : Optional.of(JsonLines.MAPPER.readValue(file.get().toFile(), ItemResult.class));
    } catch (JacksonException e) {
      LOG.info("failed to read a saved result, so its program runs again: {}", e.toString());
      return Optional.empty();
    }
  }

  void save(String digest, ItemResult result) {
    if (folder.isEmpty()) {
      return;
    }
    try {
      LabHome.replaceTransient(
          Files.createDirectories(folder.get()).resolve(digest),
          JsonLines.MAPPER.writeValueAsBytes(result));
    } catch (IOException e) {
      LOG.info("failed to save a result, so its program will run again: {}", e.toString());
    }
  }
}
