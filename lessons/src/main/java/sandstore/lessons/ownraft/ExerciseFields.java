package sandstore.lessons.ownraft;

import java.nio.file.Path;
import sandstore.lab.reply.ResultKind;

/** The results of {@code exercise} that all kinds of exercises share. */
public interface ExerciseFields {
  /** {@code exercise start}. */
  @ResultKind("exercise")
  record Started(Path file) {}

  /** {@code exercise hint}. */
  @ResultKind("exercise")
  record Hint(String hint) {}

  /** {@code exercise run}. */
  @ResultKind("exercise")
  record Judged(String name, boolean passed) {}
}
