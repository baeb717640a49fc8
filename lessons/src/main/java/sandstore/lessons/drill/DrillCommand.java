// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.drill;

import static sandstore.lab.Allow.Caller.PAGE;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.CommandSearch;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lab.syntax.UsageException;
import sandstore.rules.RaftRule;

/** Starts and ends the drill, and shows its scores. */
@AutoService(LabCommand.class)
@Rights
@Allow(to = PAGE, options = "--seed --rule --present")
@Command(
    name = "drill",
    headerHeading = "Lessons",
    description = "Play a node of Raft: you see its state and a message, and choose what it does.",
    footer = {
      "The drill needs no cluster. It invents its situations, and grades your answers by the same",
      "rules that explain the decisions of the real nodes. It keeps a score for each rule.",
      "The action held, like step --ask, asks about the oldest held message of your cluster instead;",
      "then the real node answers.",
      "With --present, a class votes in the web page (serve web), and no score is saved.",
      "",
      "  drill",
      "  drill --rule older-log",
      "  drill --seed 7 --present",
      "  drill score",
      "  drill quit",
      "",
      "Related words: quiz, practice, train, flashcards, questions."
    })
public final class DrillCommand implements ImmediateCommand {

  record Score(int asked, int right, String rule) {}

  /** The scores. */
  @ResultKind("drill")
  record Scores(List<Score> rules) {}

  private static final int SEEDS = 100_000;

  /** For completion. */
  static final class Actions implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of("start", "held", "score", "quit").iterator();
    }
  }

  /** For completion. */
  static final class RuleIds implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Situations.RULES.stream().map(RaftRule::id).iterator();
    }
  }

  @Parameters(
      arity = "0..1",
      paramLabel = "ACTION",
      completionCandidates = Actions.class,
      description = "start (the default), held, score or quit")
  private String action = "start";

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "the same seed gives the same questions (default: a random one)")
  private @Nullable Long seed;

  @Option(
      names = "--rule",
      paramLabel = "RULE",
      completionCandidates = RuleIds.class,
      description = "practise this rule, mixed with the rules that it is easy to confuse it with")
  private @Nullable String rule;

  @Option(names = "--present", description = "ask a class, and count its votes")
  private boolean present;

  @Override
  public void run(CommandContext context) throws IOException {
    switch (action) {
      case "start" -> start(context);
      case "held" -> HeldMessageQuiz.begin(context, present);
      case "score" -> score(context);
      case "quit" -> {
        Quiz.in(context.lab())
            .orElseThrow(() -> new UsageException("no drill is running", "drill starts one"))
            .close();
        score(context);
      }
      default ->
          throw new UsageException(
              "drill has no action " + CommandSearch.shortened(action),
              "the actions are " + String.join(", ", new Actions()));
    }
  }

  private void start(CommandContext context) {
    Optional<Quiz> running =
        Quiz.in(context.lab()).filter(quiz -> quiz instanceof Drill && context.typed().isEmpty());
    if (running.isPresent()) {
      running.get().next(context);
      return;
    }
    long chosen = seed != null ? seed : ThreadLocalRandom.current().nextInt(SEEDS);
    Situations situations = new Situations(chosen, rule == null ? Situations.RULES : around(rule));
    context.note(
        "these situations are invented (seed "
            + chosen
            + (context.showsCards()
                ? "); drill quit ends the drill"
                : "); step --ask asks about a real cluster"));
    new Drill(context.lab(), present, situations, situations.next()).ask(context);
  }

  /** With one rule alone, each question would have the same answer. */
  private static List<RaftRule> around(String id) {
    RaftRule named =
        Situations.RULES.stream()
            .filter(known -> known.id().equalsIgnoreCase(id))
            .findFirst()
            .orElseThrow(() ->
                new UsageException(
                    "the drill has no rule " + CommandSearch.shortened(id),
                    "the rules are " + String.join(", ", new RuleIds())));
    return Stream.concat(
            Stream.of(named, named),
            Situations.GROUPS.stream().filter(group -> group.contains(named)).flatMap(List::stream))
        .toList();
  }

  private static void score(CommandContext context) throws IOException {
    Map<String, RuleScores.Score> scores = new RuleScores(context.lab().home()).read();
    List<String> text = new ArrayList<>();
    List<Score> fields = new ArrayList<>();
    String next = "drill";
    double lowest = 1;
    for (RaftRule known : RaftRule.values()) {
      RuleScores.Score score = scores.get(known.id());
      if (score == null) {
        continue;
      }
      double share = (double) score.right() / score.asked();
      text.add(TextTable.row("%-22s %-10s ", known.id(), score) + Style.DIM.of(known.source()));
      fields.add(new Score(score.asked(), score.right(), known.id()));
      if (share < lowest && Situations.RULES.contains(known)) {
        lowest = share;
        next = "drill --rule " + known.id();
      }
    }
    text.add(
        (fields.isEmpty() ? "no answer was counted yet; " : "")
            + "to practise: "
            + Style.NODE.of(next));
    context.result(new Scores(fields), text);
  }
}
