// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.exercise;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandContext;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.grade.GradingLimits;
import sandstore.lessons.grade.ProgramItem;
import sandstore.lessons.ownraft.RaftExercise;
import sandstore.lessons.ownraft.RaftItem;
import sandstore.ownraft.search.RaftStage;
import sandstore.wire.part.PartKind;
import sandstore.wire.program.Confinement;

/** {@code exercise run NAME --confined}, with which a teacher looks at a student's failure. */
final class ConfinedRun {
  static final String EXAMPLE = "exercise run raft --confined";

  private ConfinedRun() {}

  /**
   * @param allowances the words of {@code --allow}
   */
  static void run(CommandContext context, @Nullable String name, List<String> allowances)
      throws IOException, InterruptedException {
    ProgramItem item =
        Optional.ofNullable(name)
            .flatMap(ConfinedRun::item)
            .orElseThrow(() ->
                new UsageException("--confined needs the name of raft, a part or a rule", EXAMPLE));
    GradingLimits limits =
        new GradingLimits(context, Duration.ZERO, allowances, List.of(context.local(".")));
    Confinement.gaps().ifPresent(context::note);
    item.show(context, limits);
  }

  private static Optional<ProgramItem> item(String name) {
    if (name.equals(RaftExercise.NAME)) {
      return Optional.of(RaftItem.upTo(RaftStage.RESTART));
    }
    return Exercise.CATALOG.names().contains(name)
        ? Optional.of(new RuleItem(Exercise.CATALOG.named(name)))
        : PartKind.named(name).map(PartItem::new);
  }
}
