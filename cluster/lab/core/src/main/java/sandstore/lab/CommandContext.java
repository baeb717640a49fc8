package sandstore.lab;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import sandstore.client.StoreClient;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.cluster.control.FaultPublisher;
import sandstore.lab.cluster.control.HomeFormat;
import sandstore.lab.cluster.control.NodeCalls;
import sandstore.lab.cluster.hosts.ProcessControl;
import sandstore.lab.cluster.members.OperatorTurn;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.consent.ConsentDialog;
import sandstore.lab.consent.ConsentStore;
import sandstore.lab.consent.ProgramConsent;
import sandstore.lab.event.EventLog;
import sandstore.lab.local.LocalPaths;
import sandstore.lab.local.PatternSearch;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.PathPattern;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.syntax.Word;
import sandstore.lab.view.ClusterView;
import sandstore.wire.NodeId;
import sandstore.wire.clock.ClusterClock;

/** Gives one running statement its lab and its arguments, and takes its replies. */
public final class CommandContext {
  private static final long POLL_MILLIS = 20;

  /** Runs the lines that a command submits. */
  interface Runner {
    CommandResult run(Lab lab, String line, CommandSource source);
  }

  private final Lab lab;
  private final Runner runner;
  private final Statement statement;
  private final CommandSource source;
  private final CompletedChanges changes;
  private Optional<OperatorTurn> turn = Optional.empty();

  CommandContext(
      Lab lab, Runner runner, Statement statement, CommandSource source, CompletedChanges changes) {
    this.changes = changes;
    this.lab = lab;
    this.runner = runner;
    this.statement = statement;
    this.source = source;
  }

  public Lab lab() {
    return lab;
  }

  /** The context of the same statement in the workspace that is in front now. */
  public CommandContext inFront() {
    return new CommandContext(lab.workspaces().front(), runner, statement, source, changes);
  }

  /** The same context for work whose replies the user must not see. */
  public CommandContext silent() {
    return new CommandContext(lab, runner, statement, source.withReplies(_ -> {}), changes);
  }

  /**
   * The whole cluster that is up. Prefer the part that a command needs, such as {@link #client}.
   *
   * @throws UsageException if none is up
   */
  public Cluster cluster() {
    return lab.lifecycle().requireCluster();
  }

  /** The lab's own client. Each part is refused if no cluster is up. */
  public StoreClient client() {
    return cluster().client();
  }

  /** The settings of the cluster. */
  public ClusterSpec spec() {
    return cluster().spec();
  }

  /** Decides which operations the home allows. */
  public HomeFormat format() {
    return cluster().format();
  }

  /** The last events, in the lab's order. */
  public EventLog events() {
    return cluster().events();
  }

  /** Kills, stops, pauses and resumes nodes. */
  public ProcessControl processes() {
    return cluster().processes();
  }

  /** Changes the rules for links and nodes. */
  public FaultPublisher faults() {
    return cluster().faults();
  }

  /** Calls a node directly. */
  public NodeCalls calls() {
    return cluster().calls();
  }

  public ClusterView view() {
    return lab.view();
  }

  /**
   * Waits until the view satisfies the condition. Without a cluster it waits only while a job runs,
   * because the job may start one.
   *
   * @return whether the condition held in time
   */
  public boolean await(Predicate<ClusterView> condition, Duration within)
      throws InterruptedException {
    long deadline = System.nanoTime() + within.toNanos();
    while (lab.cluster().isEmpty()
        && !condition.test(ClusterView.EMPTY)
        && jobs().running()
        && System.nanoTime() < deadline) {
      Thread.sleep(POLL_MILLIS);
    }
    Optional<Cluster> up = lab.cluster();
    Duration left = Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
    if (up.isEmpty()) {
      return condition.test(ClusterView.EMPTY);
    }
    return up.get()
        .await(
            view -> {
              if (jobs().running()) {
                up.get()
                    .keepLive(); // a job can change without an event; heartbeats repeat the test
              }
              return condition.test(view);
            },
            left);
  }

  /**
   * Waits for the {@link OperatorTurn}, and holds it until the command ends. Call it before the
   * checks of a change. Not for a command whose {@link ClockUse} is immediate.
   */
  public void takeTurn() throws InterruptedException {
    if (turn.isEmpty()) {
      OperatorTurn next = cluster().operatorTurn();
      next.take(Style.sanitize(statement.source()), this::note);
      turn = Optional.of(next);
    }
  }

  /** Gives up the turn, if this command has it; see {@link OperatorTurn#release}. */
  public void endTurn(boolean unknownOutcome) {
    turn.ifPresent(held -> held.release(unknownOutcome));
    turn = Optional.empty();
  }

  boolean hasTurn() {
    return turn.isPresent();
  }

  /** The clock of the cluster; real time if none is up. */
  public ClusterClock clock() {
    return lab.cluster().map(Cluster::clock).orElse(ClusterClock.REAL);
  }

  /** Whether the command may wait as long as the clock is stopped, because it blocks no prompt. */
  public boolean waitsForClock() {
    return source.waitsForClock();
  }

  /** Like {@link #await}, with a limit in cluster time. Not for an {@link ImmediateCommand}. */
  public boolean awaitInClusterTime(Predicate<ClusterView> condition, Duration within)
      throws InterruptedException {
    return cluster().awaitInClusterTime(condition, within);
  }

  /** Whether a lesson or puzzle is being played. Replies then leave out times and memory. */
  public boolean isInLesson() {
    return lab.extension().active().isPresent();
  }

  public Jobs jobs() {
    return lab.jobs();
  }

  /** Whether the line comes from an interface that draws cards. */
  public boolean showsCards() {
    return source.surface() == CommandSource.Surface.CARDS;
  }

  /** Whether the line has {@code --json}. Most commands need not know. */
  public boolean json() {
    return source.json();
  }

  /**
   * The arguments as they were typed, with their quotes and without {@code --json}: for conditions,
   * and for commands that run another.
   */
  public List<String> typed() {
    return StatementArguments.of(statement).map(Word::typed).toList();
  }

  /** The argument with this value, if the line has one. */
  public Optional<Word> argument(String value) {
    return StatementArguments.of(statement).filter(word -> word.text().equals(value)).findFirst();
  }

  /**
   * The pattern that an argument is; empty if it has no unquoted wildcard.
   *
   * @throws UsageException if the line has the same text with other wildcards quoted
   */
  public Optional<PathPattern> pattern(String argument) {
    List<PathPattern> forms =
        StatementArguments.of(statement)
            .filter(word -> word.text().equals(argument))
            .map(PathPattern::of)
            .distinct()
            .toList();
    if (forms.size() > 1 && forms.stream().anyMatch(PathPattern::hasWildcard)) {
      throw new UsageException(
          Style.sanitize(argument) + " is typed with and without quotes", "quote both, or neither");
    }
    return forms.stream().filter(PathPattern::hasWildcard).findFirst();
  }

  /**
   * The one local file that an argument names; see {@link LocalPaths#resolve}. As in a shell, a
   * pattern means its match, and is a plain name if it has none.
   *
   * @throws UsageException if the path is invalid, several files match, or the source may not use
   *     the file
   */
  public Path local(String typedPath) {
    List<Path> matches = pattern(typedPath).map(this::localMatches).orElse(List.of());
    if (matches.size() > 1) {
      throw new UsageException(
          Style.sanitize(typedPath) + " matches " + matches.size() + " local files",
          "name one of them; quotes make a wildcard a plain character");
    }
    if (matches.size() == 1) {
      return matches.get(0);
    }
    String name = isFileNamedTilde(typedPath) ? "./" + typedPath : typedPath;
    Path path = LocalPaths.resolve(source.workingFolder(), name, this::requireAllowed);
    requireAllowed(path);
    boolean seesLesson =
        source.access() == CommandSource.Access.PAGE || !isConfined(); // a lesson is in its folder
    return seesLesson ? orOfLesson(path, typedPath) : path;
  }

  /** In quotes, {@code ~} is a file of that name if there is one, and otherwise the user's home. */
  private boolean isFileNamedTilde(String typedPath) {
    return LocalPaths.isInHome(typedPath)
        && argument(typedPath).filter(word -> !word.typed().startsWith("~")).isPresent()
        && Files.exists(source.workingFolder().resolve("~"));
  }

  /** The local files that a pattern matches; see {@link PatternSearch#find}. */
  public List<Path> localMatches(PathPattern pattern) {
    return new PatternSearch(source.workingFolder(), this::requireAllowed).find(pattern);
  }

  /** The folder of the store in which relative paths begin. */
  public CurrentFolder currentFolder() {
    CurrentFolder folder = source.folder();
    boolean valid =
        !folder.cluster().isEmpty()
            && lab.lifecycle().currentId().equals(Optional.of(folder.cluster()));
    return valid ? folder : CurrentFolder.ROOT;
  }

  /** Sets the folder for the later commands of this terminal. */
  public void changeFolder(CurrentFolder folder) {
    source.currentFolder().set(folder);
  }

  /** Makes a path of the store absolute; see {@link CurrentFolder#resolve}. */
  public String remote(String typedPath) {
    return currentFolder().resolve(typedPath);
  }

  /** Whether the line comes from the user's prompt or script, also if a lesson suggested it. */
  public boolean isTrusted() {
    return source.access() == CommandSource.Access.FULL
        || source.access() == CommandSource.Access.SUGGESTED;
  }

  /** Whether the user has typed the line outside a lesson. */
  public boolean mayRunPrograms() {
    return source.access() == CommandSource.Access.FULL && !isInLesson();
  }

  /**
   * Throws a usage error unless the user has typed the line outside a lesson, which could have
   * suggested it.
   */
  public void requireRightToRunPrograms() {
    if (!mayRunPrograms()) {
      throw new UsageException(
          "this line would start a program, so it is refused in a lesson and over the network",
          "type it at the lab's prompt, after lesson quit");
    }
  }

  /** The same context, in which the user has agreed to all programs if the option is given. */
  public CommandContext agreeingIf(boolean runPrograms) {
    return runPrograms
        ? new CommandContext(
            lab, runner, statement, source.asking(ConsentDialog.Fixed.AGREED), changes)
        : this;
  }

  /** Decides whether a file may start a program, and remembers the user's own files. */
  public ProgramConsent consent() {
    return new ProgramConsent(new ConsentStore(lab.home()), source.dialog(), this::note);
  }

  /** Whether the line came over the network. */
  public boolean isRemote() {
    return source.access().isRemote();
  }

  /** Standard input, if commands may read it. */
  public Optional<InputStream> input() {
    return source.input();
  }

  /**
   * Throws a usage error if the source may not use this local path. {@link #local} calls it; a
   * command calls it for a path that it derives, which may be a link.
   */
  public void requireAllowed(Path local) {
    if (source.access() == CommandSource.Access.REMOTE_READ_ONLY) {
      throw new UsageException("this key is read-only, and cannot use a local file");
    }
    if (isConfined() && !LocalPaths.isInside(local, source.workingFolder())) {
      String refusal =
          " cannot use a local file outside of its own folder: "
              + Style.sanitize(statement.source());
      throw isRemote()
          ? new UsageException(
              "a remote command" + refusal,
              "name it without folders, or send the bytes to /files/PATH")
          : new UsageException(
              source.access().noun() + refusal,
              "name it without folders; sample makes such a file");
    }
  }

  private boolean isConfined() {
    return isRemote() || source.access().isLesson();
  }

  /** A bare name can mean a file of the active lesson. */
  private Path orOfLesson(Path path, String typed) {
    return lessonOf(path, typed)
        .flatMap(lesson -> lesson.file(typed, Files.exists(path)))
        .orElse(path);
  }

  /**
   * Like {@link #local}, for a new sample. During a lesson, a bare name is a file of the lesson.
   */
  public Path sampleFile(String typedPath) {
    Path path = local(typedPath);
    boolean sharesLesson =
        !source.access().isRemote() || source.access() == CommandSource.Access.PAGE;
    return lessonOf(path, typedPath)
        .filter(lesson -> sharesLesson)
        .flatMap(lesson -> lesson.sampleFile(typedPath))
        .orElse(path);
  }

  private Optional<SessionExtension> lessonOf(Path path, String typed) {
    return lab.extension()
        .active()
        .filter(lesson -> String.valueOf(path.getFileName()).equals(typed));
  }

  /**
   * Nodes that a target names: {@code node2}, {@code zone1}, {@code leader}, {@code follower} (one
   * of them), {@code followers}, {@code any} (one that runs), {@code all}; separated by commas or
   * blanks. Each once, in the order in which they were named.
   *
   * @throws sandstore.lab.syntax.UsageException if a word names nothing, or nothing now ({@code
   *     leader} without one)
   */
  public List<NodeId> nodes(List<String> targets) {
    return cluster().selector().nodes(targets);
  }

  /** Like {@link #nodes}, and {@code client} is a name too: for the two ends of a link. */
  public List<NodeId> ends(List<String> targets) {
    return cluster().selector().ends(targets);
  }

  /** Runs another line, whose replies go to the same user. Errors are in the result. */
  public CommandResult run(String line) {
    return runner.run(lab, line, source);
  }

  /** Runs another line, and sends its replies to the consumer. */
  public CommandResult run(String line, Consumer<Reply> replies) {
    return runner.run(lab, line, source.withReplies(replies));
  }

  /**
   * Records one of several changes. If the command fails later, its message lists them, and its
   * status is not 2.
   *
   * @param action such as {@code kill}
   * @param target such as {@code node2}
   */
  public void changed(String action, Object target) {
    changes.add(action, target.toString());
  }

  /** Repeats the results of a job for a caller on the network, whose first request has ended. */
  public void repeatResults(Job job) {
    if (isRemote()) {
      job.resultsMissedBy(source.replies())
          .forEach(reply -> result(reply.kind(), reply.value(), reply.text()));
    }
  }

  /** If the result is a failure, ends this command with it. */
  public void propagateFailure(CommandResult result) {
    if (result.status() != 0) {
      throw new DelegatedOutcomeException(result);
    }
  }

  /** Replies with a record that has {@link sandstore.lab.reply.ResultKind}, and with its text. */
  public void result(Record value, String... text) {
    result(value, List.of(text));
  }

  public void result(Record value, List<String> text) {
    reply(new Reply.Result(value, text, json()));
  }

  /** The same for a record that serves several kinds. */
  public void result(String kind, Record value, List<String> text) {
    reply(new Reply.Result(kind, value, text, json()));
  }

  /** Replies with a result that also steers an interactive screen. */
  public void result(ScreenResult screen, Record value, List<String> text) {
    reply(new Reply.Result(Reply.Result.kindOf(value.getClass()), value, text, json(), screen));
  }

  public void reply(Reply reply) {
    source.replies().accept(reply);
  }

  public void note(String text) {
    reply(new Reply.Note(text));
  }

  public void progress(String task, long done, long total, String unit, String detail) {
    reply(new Reply.Progress(task, done, total, unit, detail));
  }
}
