// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.work.HelpTaken;
import sandstore.lessons.work.UngradableException;
import sandstore.lessons.work.WorkHistory;
import sandstore.lessons.work.WorkNotes;

/**
 * An exercise or a part. Its notes bind it to the student, and show whether the lab has printed its
 * solution.
 */
public abstract class ExerciseItem implements Item {
  static final String SOLUTION_SHOWN = "the solution was shown";

  private final String name;

  /** Takes the word by which the command {@code exercise} knows it. */
  protected ExerciseItem(String name) {
    this.name = name;
  }

  /** The history of the exercise with this name. */
  public static WorkHistory history(Path home, String name) {
    return new WorkHistory(home, "exercise " + name);
  }

  protected final String name() {
    return name;
  }

  @Override
  public String title() {
    return "exercise " + name;
  }

  /** Adds the work itself to the draft, or as lines to its notes. */
  protected abstract void collect(SubmissionDraft draft, List<String> notes) throws IOException;

  /** Reads work that belongs to its student. It runs no program. */
  protected abstract ItemReading read(Submission submission, WorkNotes notes)
      throws IOException, UngradableException;

  @Override
  public final void collect(SubmissionDraft draft) throws IOException {
    List<String> notes = new ArrayList<>();
    history(draft.context().lab().home(), name).help().forEach(help -> notes.add(help.toString()));
    collect(draft, notes);
    draft.addNotes(this, notes);
  }

  @Override
  public final ItemReading read(Submission submission) throws IOException, UngradableException {
    Optional<WorkNotes> notes = submission.notes(this);
    if (notes.isEmpty()) {
      return ItemResult.of(Outcome.OWED, "not handed in");
    }
    ItemReading reading = read(submission, notes.get());
    if (!HelpTaken.in(notes.get().lines()).contains(new HelpTaken(name, HelpTaken.SOLUTION))) {
      return reading;
    }
    ItemResult shown = ItemResult.of(Outcome.MISSED, SOLUTION_SHOWN);
    return reading instanceof ItemReading.ProgramRun run ? shown.with(run.fingerprint()) : shown;
  }
}
