// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.grade.GradingLimits;
import sandstore.ownraft.contract.ProgramLanguage;
import sandstore.ownraft.search.RaftSearch;
import sandstore.ownraft.search.RaftStage;

/** The options of {@code exercise} that only the Raft exercise and its puzzles use. */
public final class RaftOptions {
  /** For completion. */
  static final class Languages implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Stream.of(ProgramLanguage.values()).map(String::valueOf).iterator();
    }
  }

  /** For completion. */
  static final class Stages implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Stream.of(RaftStage.values()).map(String::valueOf).iterator();
    }
  }

  @Option(
      names = "--language",
      paramLabel = "LANGUAGE",
      completionCandidates = Languages.class,
      description = "python (the default) or java; for raft also javascript or go")
  @Nullable String language;

  @Option(
      names = "--rules",
      paramLabel = "COMMAND",
      description = "raft: the command that runs your program, in any language")
  @Nullable String rules;

  @Option(
      names = "--stage",
      paramLabel = "STAGE",
      completionCandidates = Stages.class,
      description = "raft: only election, replication, commit or restart")
  @Nullable String stage;

  @Option(
      names = "--steps",
      paramLabel = "N",
      converter = Quantities.AsCount.class,
      description = "raft: search N steps in each stage (default: 5,000 to 30,000)")
  @Nullable Integer steps;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "raft: the seed of the search (default: 1)")
  @Nullable Long seed;

  @Option(
      names = "--moves",
      paramLabel = "MOVES",
      description = "a missing rule: play these moves as text; separate them with commas")
  @Nullable String moves;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "grade: write the results to this .md or .csv file")
  @Nullable String report;

  @Option(
      names = "--run-programs",
      description = "grade, walk, replay: run the programs of other people without a question")
  boolean runPrograms;

  @Option(
      names = "--allow",
      paramLabel = "WHAT",
      description = "grade, --confined: " + GradingLimits.ALLOW_HELP)
  List<String> allowances = List.of();

  @Option(
      names = "--force",
      description = "replace an unrelated file with the one that the action writes")
  boolean force;

  /** A file that the learner edits. It replaces an existing one only with {@code --force}. */
  public OutputFile skeleton(Path file, String exercise) throws IOException {
    if (Files.exists(file) && !force) {
      throw new UsageException(
          file.getFileName() + " already exists, and was not changed",
          "exercise run " + exercise + " tests it; --force starts again");
    }
    return OutputFile.of(file, OutputKind.NONE.orAnyIf(force));
  }

  /** The words of {@code --allow}. */
  public List<String> allowances() {
    return allowances;
  }

  /** Whether the line has one of these options, other than {@code --allow}. */
  public boolean isUsed() {
    return runPrograms
        || Stream.of(language, rules, stage, steps, seed, moves, report).anyMatch(Objects::nonNull);
  }

  /** The word of {@code --language}. */
  public String languageOr(String otherwise) {
    return language().map(ProgramLanguage::toString).orElse(otherwise);
  }

  Optional<ProgramLanguage> language() {
    return Optional.ofNullable(language)
        .map(word ->
            Stream.of(ProgramLanguage.values())
                .filter(known -> known.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() ->
                    new UsageException(
                        "there is no skeleton for " + Style.sanitize(word),
                        "the languages are "
                            + String.join(", ", new Languages())
                            + "; --rules runs any other")));
  }

  Optional<RaftStage> stage() {
    return Optional.ofNullable(stage)
        .map(word ->
            RaftStage.named(word)
                .orElseThrow(() ->
                    new UsageException(
                        "there is no stage " + Style.sanitize(word),
                        "the stages are " + String.join(", ", new Stages()))));
  }

  List<RaftStage> stages() {
    return stage().map(List::of).orElse(List.of(RaftStage.values()));
  }

  int stepsOf(RaftStage searched) {
    return steps == null ? searched.defaultSteps() : steps;
  }

  RaftSearch.Outcome search(RaftSearch search, RaftStage searched, LongConsumer progress)
      throws IOException, InterruptedException {
    return search.search(searched, stepsOf(searched), seed == null ? 1 : seed, progress);
  }
}
