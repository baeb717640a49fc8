package sandstore.lab;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import sandstore.client.Caller;
import sandstore.lab.card.CardPosition;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.cluster.state.NodeSelector;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.LineLimits;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.syntax.Word;
import sandstore.lab.view.ClockView;

/**
 * Runs lines: finds each command, lets picocli parse its arguments, runs it, and turns its
 * exception into a {@link CommandResult}. A line stops at the first command that fails.
 *
 * <p>Each command ends in {@link #complete}, whether it runs in the foreground, ends with {@code
 * &}, or becomes a job at a stop of the clock.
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
        lab.extension()
            .front()
            .filter(extension -> line.length() <= LineLimits.MAX_LENGTH)
            .flatMap(extension -> extension.answerIn(line));
    List<Statement> statements;
    try {
      statements = CommandLineParser.parse(answer.orElse(line));
    } catch (UsageException e) {
      return CommandOutcomes.refused(e);
    }
    for (Statement typed : statements) {
      Statement statement = copied.normalize(typed);
      if (lab.extension().active().isPresent()) {
        leaveLessonIfOver(catalog.spec(statement.name()), source);
      }
      lab.cluster().ifPresent(Cluster::keepLive);
      LineRunner bound = isBound() ? this : new LineRunner(lab.workspaces().front(), catalog);
      CommandSource from = withRightsFor(typed, source);
      CommandResult result =
          statement.background() ? bound.startJob(statement, from) : bound.run(statement, from);
      leaveLessonIfOver(Optional.empty(), source);
      // The next command must find the effects of this one in the view.
      lab.cluster().ifPresent(Cluster::settle);
      if (result.status() != 0) {
        return result;
      }
    }
    return CommandResult.OK;
  }

  private CommandResult runIn(Lab bound, String line, CommandSource source) {
    return new LineRunner(bound, catalog).run(line, source);
  }

  private boolean isBound() {
    return !lab.equals(lab.workspaces().following());
  }

  /** One key accepts a line that a lesson suggests, so that line has the lesson's rights. */
  private CommandSource withRightsFor(Statement typed, CommandSource source) {
    return lab.extension()
        .active()
        .filter(lesson -> source.access() == CommandSource.Access.FULL)
        .flatMap(lesson -> lesson.folderOfSuggestion(typed))
        .map(source::suggestedIn)
        .orElse(source);
  }

  /** Only the user's own lines end a lesson; see {@link SessionExtension#isOver}. */
  void leaveLessonIfOver(Optional<CommandSpec> next, CommandSource source) {
    boolean showsCards = source.surface() == CommandSource.Surface.CARDS;
    Lab.Workspaces workspaces = lab.workspaces();
    Lab front = workspaces.front();
    if (!isBound()
        && source.access() == CommandSource.Access.FULL
        && front.extension().active().filter(lesson -> lesson.isOver(next, showsCards)).isPresent()
        && workspaces.leave(front)
        && workspaces.hasOwnCluster()) {
      source.replies().accept(new Reply.Note("the lesson has ended; " + Lab.Workspaces.BACK));
    }
  }

  /**
   * What is left to do after a statement has been checked.
   *
   * @param detachable whether it becomes a job if it waits for the stopped clock
   */
  private record Prepared(boolean detachable, Function<CommandSource, CommandResult> work) {
    static Prepared ended(CommandResult result) {
      return new Prepared(false, source -> result);
    }
  }

  private CommandResult run(Statement statement, CommandSource source) {
    Prepared prepared = prepare(statement, source);
    return prepared.detachable()
        ? completeDetachably(prepared, statement, source)
        : complete(prepared, statement, source);
  }

  private CommandResult complete(Prepared prepared, Statement statement, CommandSource source) {
    CommandResult result = prepared.work().apply(source);
    if (result.status() == 2) {
      result = statement.withAmbiguityHint(correction(statement, source).addTo(result, statement));
    }
    result =
        result
            .withMessage(LineLimits.shorten(result.message()))
            .withHint(LineLimits.shorten(result.hint()));
    if (result.status() != 0 && statement.asksForJson()) {
      source.replies().accept(result.result());
    }
    return result;
  }

  private LineCorrection correction(Statement statement, CommandSource source) {
    return new LineCorrection(
        catalog, new DryRun(catalog, contextOf(statement, source), source.access()));
  }

  private CommandContext contextOf(Statement statement, CommandSource source) {
    return new CommandContext(lab, this::runIn, statement, source, new CompletedChanges());
  }

  private CommandResult startJob(Statement statement, CommandSource source) {
    Optional<CommandLine> found = catalog.find(statement.name());
    if (found.isEmpty()) {
      return complete(Prepared.ended(unknownCommand(statement)), statement.inForeground(), source);
    }
    if (source.access() == CommandSource.Access.REMOTE_READ_ONLY) {
      CommandResult refusal =
          CommandOutcomes.refused(Permissions.refusal(source.access(), "a job"));
      return complete(Prepared.ended(refusal), statement, source);
    }
    Statement foreground = statement.inForeground();
    CommandSource ofJob = source.in(source.folder()).waitingForClock();
    Function<Consumer<Reply>, CommandResult> work =
        sink -> run(foreground, ofJob.withReplies(sink));
    ForegroundWait wait = new ForegroundWait(lab.jobs(), lab::view);
    Job job =
        lab.jobs()
            .start(
                foreground.source(),
                work,
                source.replies(),
                source.access() == CommandSource.Access.REMOTE);
    if (!(found.get().getCommand() instanceof ImmediateCommand)) {
      wait.awaitFirstMessage(job);
    }
    return CommandResult.OK;
  }

  private Prepared prepare(Statement statement, CommandSource source) {
    boolean wantsHelp = statement.arguments().stream().anyMatch(word -> isHelp(statement, word));
    if (wantsHelp && !statement.name().equals("help")) {
      return prepare(helpFor(statement), source);
    }
    Optional<CommandLine> found = catalog.find(statement.name());
    if (found.isEmpty()) {
      Optional<String> line = lab.extension().front().flatMap(e -> e.rewrite(statement.source()));
      if (line.isPresent()) {
        return new Prepared(false, from -> run(line.get(), from));
      }
      Optional<String> meant =
          source.surface() == CommandSource.Surface.NONE
              ? Optional.empty()
              : correction(statement, source).readingEquivalent(statement);
      if (meant.isPresent()) {
        return new Prepared(
            false,
            from -> {
              contextOf(statement, from)
                  .note("here the command is: " + Style.sanitize(meant.get()));
              return run(meant.get(), from);
            });
      }
      CommandResult unknown = unknownCommand(statement);
      return Prepared.ended(
          lab.where().status() == CardPosition.Status.ASKING
              ? new CommandResult(
                  unknown.status(),
                  unknown.message(),
                  "to answer the question, %s; %s".formatted(howToAnswer(), unknown.hint()))
              : unknown);
    }
    return check(found.get(), statement, source);
  }

  private String howToAnswer() {
    return lab.card()
        .field()
        .map(field -> field.instruction().replace("`", ""))
        .orElse("type its letter");
  }

  private Prepared check(CommandLine parser, Statement statement, CommandSource source) {
    AtomicBoolean detachable = new AtomicBoolean();
    CommandResult checked =
        attempt(
            parser,
            statement,
            source,
            context -> {
              Permissions.require(source.access(), parser.getCommandSpec());
              StatementArguments.parse(parser, statement);
              requirePermission(parser, statement, source);
              ClockUse use = parser.<LabCommand>getCommand().clockUse(context);
              requireClock(use, statement, source);
              CommandCatalog.requireNeeds(parser, context);
              detachable.set(
                  use != ClockUse.IMMEDIATE
                      && !source.waitsForClock()
                      && context.clock().isControllable());
            });
    Action action = context -> perform(parser, statement, source, context);
    return checked.status() != 0
        ? Prepared.ended(checked)
        : new Prepared(detachable.get(), from -> attempt(parser, statement, from, action));
  }

  private void requirePermission(CommandLine parser, Statement statement, CommandSource source) {
    Permissions.require(source.access(), parser);
    Optional<UsageException> veto =
        lab.extension()
            .veto(parser.getCommandSpec())
            .or(() ->
                lab.extension()
                    .active()
                    .filter(e -> source.access() != CommandSource.Access.CONFINED)
                    .flatMap(e -> e.vetoLine(parser.getCommandSpec(), statement)));
    if (veto.isPresent()) {
      throw veto.get();
    }
  }

  private void requireClock(ClockUse use, Statement statement, CommandSource source) {
    ClockView clock = lab.view().clock();
    if (use == ClockUse.FULL_SPEED && !clock.isNormal()) {
      throw new UsageException(
          statement.name() + " needs the clock at normal speed; type \"clock run\" first");
    }
    if (use == ClockUse.JOB && clock.isStopped() && source.access().isReadOnly()) {
      throw new UsageException(
          "the clock is stopped, and a read-only caller cannot start a job; repeat "
              + statement.name()
              + " after \"clock run\"");
    }
  }

  /**
   * Uses another thread, because the clock can stop at any moment, and must not block the caller.
   */
  private CommandResult completeDetachably(
      Prepared prepared, Statement statement, CommandSource source) {
    // A job keeps the folder in which it was typed, whatever the terminal does afterwards.
    CurrentFolder folder = source.folder();
    CommandSource own = source.in(folder).waitingForClock();
    Function<Consumer<Reply>, CommandResult> work =
        Caller.carried(sink -> complete(prepared, statement, own.withReplies(sink)));
    UnaryOperator<CommandResult> publishCd =
        result -> {
          source.currentFolder().compareAndSet(folder, own.folder());
          return result;
        };
    Job command = new Job(statement.source().strip(), work.andThen(publishCd), source.replies());
    return new ForegroundWait(lab.jobs(), lab::view)
        .run(command, source.withJson(source.json() || statement.asksForJson()));
  }

  private void perform(
      CommandLine parser, Statement statement, CommandSource source, CommandContext context)
      throws InterruptedException, IOException {
    FaultHistory.State before =
        lab.cluster().map(FaultHistory.State::of).orElse(FaultHistory.State.NONE);
    parser.<LabCommand>getCommand().run(context);
    if (CommandCatalog.rights(parser.getCommandSpec()).effect() == Rights.Effect.FAULT) {
      lab.cluster()
          .ifPresent(cluster ->
              FaultHistory.of(cluster)
                  .add(parser.getCommandName(), statement.source(), before, source));
    }
  }

  private interface Action {
    void run(CommandContext context) throws InterruptedException, IOException;
  }

  private CommandResult attempt(
      CommandLine parser, Statement statement, CommandSource source, Action action) {
    CommandOutcomes outcomes = new CommandOutcomes(lab, statement.name());
    CompletedChanges changes = new CompletedChanges();
    CommandContext context =
        new CommandContext(
            lab,
            this::runIn,
            statement,
            source.withJson(source.json() || statement.asksForJson()),
            changes);
    CommandResult failure = CommandResult.OK;
    try {
      action.run(context);
      return CommandResult.OK;
    } catch (ParameterException e) {
      failure = outcomes.misuse(parser, clarify(statement, e));
    } catch (InterruptedException e) {
      failure = outcomes.interrupted(context.hasTurn());
    } catch (IOException | RuntimeException | Error e) {
      failure = outcomes.of(e);
    } finally {
      context.endTurn(failure.status() >= 3);
    }
    boolean hasSearched = parser.getCommandName().equals("help");
    return changes.addTo(hasSearched ? failure : withOtherMeanings(statement, failure));
  }

  /** The first syntax or usage error of the line, for a source with this access. Runs nothing. */
  Optional<CommandResult> findError(String line, CommandSource.Access access) {
    try {
      return CommandLineParser.parse(line).stream()
          .flatMap(s -> findError(copied.normalize(s), access).map(s::withAmbiguityHint).stream())
          .findFirst();
    } catch (UsageException e) {
      return Optional.of(CommandOutcomes.refused(e));
    }
  }

  private Optional<CommandResult> findError(Statement statement, CommandSource.Access access) {
    Optional<CommandLine> found = catalog.find(statement.name());
    if (found.isEmpty()) {
      return Optional.of(unknownCommand(statement));
    }
    CommandLine parser = found.get();
    try {
      Permissions.require(access, parser.getCommandSpec());
      StatementArguments.parse(parser, statement);
    } catch (ParameterException e) {
      return Optional.of(
          new CommandOutcomes(lab, statement.name()).misuse(parser, clarify(statement, e)));
    }
    if (access == CommandSource.Access.FULL) {
      return Optional.empty();
    }
    Permissions.require(access, parser);
    LabCommand command = parser.getCommand();
    if (access.isLesson()) {
      command.localNames(parser.getCommandSpec()).forEach(name -> requireOwnFile(name, access));
    }
    List<String> typed = StatementArguments.of(statement).map(Word::typed).toList();
    if (access == CommandSource.Access.EXPERIMENT) { // a lesson may show a refusal on purpose
      command.checkArguments(typed);
      DryRun.nodeWords(parser).forEach(NodeSelector::requireNames);
    }
    return command.innerLine(typed).flatMap(inner -> findError(inner, access));
  }

  private static void requireOwnFile(String name, CommandSource.Access access) {
    if (name.matches("(?s)[/~].*|(.*/)?\\.\\.(/.*)?")) {
      throw new UsageException(
          access.noun()
              + " cannot use a local file outside of its own folder: "
              + Style.sanitize(name),
          "name it without folders");
    }
  }

  /** Reports a word with a typographic dash as an unknown option, which is the likely mistake. */
  private ParameterException clarify(Statement statement, ParameterException first) {
    Statement ascii = CopiedCommand.withAllOptions(statement);
    if (!ascii.equals(statement)) {
      try {
        catalog.find(statement.name()).ifPresent(c -> StatementArguments.parse(c, ascii));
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
    return result.withHint(before + UsageMessage.didYouMean(others));
  }
}
