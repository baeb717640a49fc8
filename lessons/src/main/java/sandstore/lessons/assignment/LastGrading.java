// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.JsonLines;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.work.Student;
import tools.jackson.core.JacksonException;

/**
 * What the home keeps of the last {@code assignment grade}, so that a review runs no program.
 *
 * @param decisions the absolute path of their file
 * @param command grades the class again
 * @param ids each student's id, by each id that she has
 */
record LastGrading(
    String assignment,
    String decisions,
    String command,
    Map<String, String> ids,
    List<ReviewEntry> entries) {

  /** The two lists that a home keeps. */
  enum Kept {
    /** All that can be decided. */
    GRADED("graded.json", "this home has graded no class", "assignment grade week1.md downloads"),
    /** The entries that the last review has numbered. */
    REVIEWED("reviewed.json", "no review has numbered its entries yet", "assignment review");

    private final String file;
    private final String missing;
    private final String remedy;

    Kept(String file, String missing, String remedy) {
      this.file = file;
      this.missing = missing;
      this.remedy = remedy;
    }
  }

  static LastGrading read(Path home, Kept kept) throws IOException {
    Path file = LabHome.privateFile(home, kept.file);
    if (Files.notExists(file)) {
      throw new UsageException(kept.missing, "first type " + kept.remedy);
    }
    try {
      return JsonLines.MAPPER.readValue(Files.readAllBytes(file), LastGrading.class);
    } catch (JacksonException _) {
      throw new UsageException("the lab cannot read " + file, "type " + kept.remedy + " again");
    }
  }

  void save(Path home, Kept kept) throws IOException {
    LabHome.replace(LabHome.privateFile(home, kept.file), JsonLines.MAPPER.writeValueAsBytes(this));
  }

  LastGrading with(List<ReviewEntry> others) {
    return new LastGrading(assignment, decisions, command, ids, others);
  }

  /** The id of the student's row. */
  Optional<String> student(String typed) {
    return Optional.ofNullable(ids.get(Student.of(typed).id()));
  }
}
