// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import sandstore.lab.CommandContext;
import sandstore.lab.consent.NamedProgram;
import sandstore.lessons.work.UngradableException;

/** One thing that a student does and hands in, such as a lesson or a program. */
public interface Item {
  /** Its kind and its name: {@code lesson elections}. */
  String title();

  /** Begins the work at the student's prompt, or continues it. */
  void open(CommandContext context) throws IOException, InterruptedException;

  /** Adds the student's work so far to a submission. */
  void collect(SubmissionDraft draft) throws IOException;

  /**
   * Reads the work in a submission. It runs no program. Several threads may call it at once.
   *
   * @throws UngradableException if no part of the work can be read
   */
  ItemReading read(Submission submission)
      throws IOException, InterruptedException, UngradableException;

  /** Equal for two submissions whose reading gives the same result; empty if reading is quick. */
  default Optional<String> digest(Submission submission) throws IOException {
    return Optional.empty();
  }

  /** What a student may see of a result before the teacher does. */
  default ItemResult forStudent(ItemResult result) {
    return result;
  }

  /** The student's programs in the working folder that this item would run now. */
  default List<NamedProgram> programs(CommandContext context) throws IOException {
    return List.of();
  }

  /** Whether grading runs a student's program. */
  default boolean runsProgram() {
    return false;
  }
}
