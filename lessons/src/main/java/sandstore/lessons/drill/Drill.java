// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.drill;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.card.CardPosition;
import sandstore.lab.syntax.UsageException;

/** Asks one invented question after the other, until the learner ends it. */
final class Drill extends Quiz {
  private final Situations situations;
  private Situations.Situation current;
  private final AtomicInteger number = new AtomicInteger(1);

  Drill(Lab lab, boolean presented, Situations situations, Situations.Situation first) {
    super(lab, presented, first.question());
    this.situations = situations;
    this.current = first;
  }

  @Override
  void onAnswer(CommandContext context, String letter) throws IOException {
    grade(
        context,
        letter,
        current.decision().rule().id(),
        current.decision().sentence(current.node()),
        false);
  }

  @Override
  void proceed(CommandContext context) {
    current = situations.next();
    number.incrementAndGet();
    replaceQuestion(current.question());
    ask(context);
  }

  @Override
  String wayOut() {
    return "`drill quit` ends the drill";
  }

  @Override
  CardPosition position() {
    return new CardPosition("drill", String.valueOf(number.get()));
  }

  @Override
  public Optional<UsageException> veto(CommandSpec command) {
    if (showsVerdict()) {
      return command.name().matches("back|hint|skip|solution|show|retry")
          ? Optional.of(
              new UsageException(
                  "the drill is running", "next asks another question; drill quit ends it"))
          : Optional.empty();
    }
    return command.name().matches("next|back|hint|skip|solution|show|retry")
        ? Optional.of(
            new UsageException(
                "a question of the drill is open",
                "type a letter, even if you must guess: the answer explains the rule; drill shows the question again"))
        : Optional.empty();
  }
}
