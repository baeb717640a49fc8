// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.exercise;

import java.io.IOException;
import java.util.List;
import sandstore.lab.CommandContext;
import sandstore.lessons.grade.GradingFolder;
import sandstore.lessons.grade.ItemResult;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.grade.ProgramFiles;
import sandstore.lessons.grade.ProgramItem;

/** A repaired rule of the node. Many students write the same line, so copies are not reported. */
public final class RuleItem extends ProgramItem {
  private final Exercise exercise;

  public RuleItem(Exercise exercise) {
    super(exercise.name(), List.of(exercise.fileName()), true);
    this.exercise = exercise;
  }

  @Override
  protected boolean isCommon(ProgramFiles program) {
    return true;
  }

  @Override
  protected ItemResult judge(
      CommandContext context, GradingFolder folder, ProgramFiles program, String main)
      throws IOException, InterruptedException {
    return new ExerciseRun(context, exercise)
        .judge(folder.launcher(), program.files().getOrDefault(main, ""))
        .map(problem -> ItemResult.of(Outcome.OWED, problem))
        .orElse(ItemResult.of(Outcome.EARNED, ""));
  }
}
