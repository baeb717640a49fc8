package sandstore.lab;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.syntax.Word;

/**
 * Runs lines: finds each command, lets picocli parse its arguments, runs it, and turns its
 * exception into a {@link CommandResult}. A line stops at the first command that fails.
 */
final class LineRunner {
  private final Lab lab;
  private final CommandCatalog catalog;
  private final CopiedCommand copied;

  LineRunner(Lab lab, CommandCatalog catalog) {
    this.lab = lab;
    this.catalog = catalog;
    this.copied = new CopiedCommand(catalog);
  }

  /** Errors in the line are in the result, and are never thrown. */
  CommandResult run(String line, CommandSource source) {
    // The words of an answer can have an apostrophe, or begin with the name of a command.
    Optional<String> answer =
        lab.extension().front().flatMap(extension -> extension.answerIn(line));
    List<Statement> statements;
    try {
      statements = CommandLineParser.parse(answer.orElse(line));
    } catch (UsageException e) {
      return CommandOutcomes.refused(e);
    }
    for (Statement typed : statements) {
      lab.cluster().ifPresent(Cluster::keepLive);
      Statement statement = copied.normalize(typed);
      CommandResult result =
          statement.background() ? startJob(statement, source) : run(statement, source);
      // The next command must find the effects of this one in the view.
      lab.cluster().ifPresent(Cluster::settle);
      if (result.status() == 2) {
        result = HabitHints.addTo(result, statement.source());
      }
      if (result.status() != 0) {
        if (statement.asksForJson()) {
          source.replies().accept(typed.withAmbiguityHint(result).result());
        }
        return typed.withAmbiguityHint(result);
      }
    }
    return CommandResult.OK;
  }

  private CommandResult startJob(Statement statement, CommandSource source) {
    if (catalog.find(statement.name()).isEmpty()) {
      return unknownCommand(statement);
    }
    if (source.access() == CommandSource.Access.REMOTE_READ_ONLY) {
      return CommandOutcomes.refused(RemoteLimits.readOnly("start a job"));
    }
    Statement foreground = statement.inForeground();
    CommandSource ofJob = source.in(source.folder());
    Function<Consumer<Reply>, CommandResult> work =
        sink -> run(foreground, ofJob.withReplies(sink));
    Job job = lab.jobs().start(foreground.source(), work, source.replies());
    source.replies().accept(new Reply.Note("job " + job.number() + ": " + job.source()));
    return CommandResult.OK;
  }

  private CommandResult run(Statement statement, CommandSource source) {
    boolean wantsHelp = statement.arguments().stream().anyMatch(word -> isHelp(statement, word));
    if (wantsHelp && !statement.name().equals("help")) {
      return run(helpFor(statement), source);
    }
    Optional<CommandLine> found = catalog.find(statement.name());
    if (source.access() == CommandSource.Access.READ_ONLY
        && found.filter(c -> CommandCatalog.isReadOnly(c.getCommandSpec())).isEmpty()) {
      return new CommandResult(
          2,
          "this terminal is read-only, and cannot run " + Style.sanitize(statement.name()),
          "help Looking lists what it can run; lab attach without --read-only allows all");
    }
    if (found.isEmpty()) {
      Optional<String> line = lab.extension().front().flatMap(e -> e.rewrite(statement.source()));
      if (line.isPresent()) {
        return run(line.get(), source);
      }
      CommandResult unknown = unknownCommand(statement);
      return lab.position().endsWith("?")
          ? new CommandResult(
              unknown.status(),
              unknown.message(),
              "to answer the question, type its letter; " + unknown.hint())
          : unknown;
    }
    return execute(found.get(), statement, source);
  }

  private CommandResult execute(CommandLine parser, Statement statement, CommandSource source) {
    List<String> typed = arguments(statement).map(Word::typed).toList();
    boolean json = source.json() || statement.arguments().stream().anyMatch(Word::asksForJson);
    CommandOutcomes outcomes = new CommandOutcomes(lab, statement.name());
    CompletedChanges changes = new CompletedChanges();
    try {
      parseArguments(parser, statement);
      if (source.access().isRemote()) {
        RemoteLimits.check(parser, source.access());
      }
      Optional<UsageException> veto =
          lab.extension()
              .veto(parser.getCommandSpec())
              .or(
                  () ->
                      lab.extension()
                          .active()
                          .filter(e -> source.access() != CommandSource.Access.CONFINED)
                          .flatMap(e -> e.vetoLine(parser.getCommandSpec(), statement)));
      if (veto.isPresent()) {
        throw veto.get();
      }
      LabCommand command = parser.getCommand();
      FaultHistory.State before =
          lab.cluster().map(FaultHistory.State::of).orElse(FaultHistory.State.NONE);
      command.run(new CommandContext(lab, this::run, typed, source.withJson(json), changes));
      if (CommandCatalog.rights(parser.getCommandSpec()).effect() == Rights.Effect.FAULT) {
        lab.cluster()
            .ifPresent(
                cluster ->
                    FaultHistory.of(cluster)
                        .add(parser.getCommandName(), statement.source(), before, source));
      }
      return CommandResult.OK;
    } catch (ParameterException e) {
      return changes.addTo(
          withOtherMeanings(statement, outcomes.misuse(parser, clarify(statement, e))));
    } catch (InterruptedException e) {
      return changes.addTo(outcomes.interrupted());
    } catch (IOException | RuntimeException | Error e) {
      return changes.addTo(withOtherMeanings(statement, outcomes.of(e)));
    }
  }

  /** The first syntax or usage error of the line. Runs nothing. */
  Optional<CommandResult> findError(String line) {
    try {
      return CommandLineParser.parse(line).stream()
          .flatMap(s -> findError(copied.normalize(s)).map(s::withAmbiguityHint).stream())
          .findFirst();
    } catch (UsageException e) {
      return Optional.of(CommandOutcomes.refused(e));
    }
  }

  private Optional<CommandResult> findError(Statement statement) {
    Optional<CommandLine> found = catalog.find(statement.name());
    if (found.isEmpty()) {
      return Optional.of(unknownCommand(statement));
    }
    try {
      parseArguments(found.get(), statement);
      return Optional.empty();
    } catch (ParameterException e) {
      return Optional.of(
          new CommandOutcomes(lab, statement.name()).misuse(found.get(), clarify(statement, e)));
    }
  }

  private static void parseArguments(CommandLine parser, Statement statement) {
    parser.parseArgs(arguments(statement).map(Word::text).toArray(String[]::new));
  }

  private static Stream<Word> arguments(Statement statement) {
    return statement.arguments().stream().filter(word -> !word.asksForJson());
  }

  /** Reports a word with a typographic dash as an unknown option, which is the likely mistake. */
  private ParameterException clarify(Statement statement, ParameterException first) {
    Statement ascii = CopiedCommand.withAllOptions(statement);
    if (!ascii.equals(statement)) {
      try {
        catalog.find(statement.name()).ifPresent(c -> parseArguments(c, ascii));
      } catch (CommandLine.UnmatchedArgumentException e) {
        return e.isUnknownOption() ? e : first;
      } catch (ParameterException e) {
        return first;
      }
    }
    return first;
  }

  /** {@code -h} asks for help, unless it is an option of the command, as in {@code df -h}. */
  private boolean isHelp(Statement statement, Word word) {
    return word.plain()
        && (word.text().equals("--help") || word.text().equals("-h"))
        && catalog
            .spec(statement.name())
            .filter(c -> c.optionsMap().containsKey(word.text()))
            .isEmpty();
  }

  private static Statement helpFor(Statement statement) {
    return statement.with(List.of(new Word("help", "help"), statement.words().get(0)));
  }

  private CommandResult unknownCommand(Statement statement) {
    return CommandOutcomes.refused(
        catalog.search().noSuchCommand(statement.name(), statement.source()));
  }

  private CommandResult withOtherMeanings(Statement statement, CommandResult result) {
    if (result.status() != 2 || statement.arguments().size() != 1) {
      return result;
    }
    List<String> others =
        catalog.search().otherMeanings(statement.name(), statement.arguments().get(0).text());
    if (others.isEmpty()) {
      return result;
    }
    String before = result.hint().isEmpty() ? "" : result.hint() + "; or ";
    return new CommandResult(
        result.status(), result.message(), before + UsageMessage.didYouMean(others));
  }
}
