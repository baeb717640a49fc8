package sandstore.shell.line;

import com.google.common.base.CharMatcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jline.reader.LineReader;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.utils.NonBlockingReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.Lab;
import sandstore.lab.LabSession;
import sandstore.lab.command.shared.JoinedText;
import sandstore.lab.event.Subscription;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.shell.input.CancellableListing;
import sandstore.shell.input.Completion;
import sandstore.shell.input.EnteredText;
import sandstore.shell.input.LineParser;
import sandstore.shell.input.LocalFolder;
import sandstore.shell.input.RemoteFolder;
import sandstore.shell.input.SyntaxColours;
import sandstore.shell.keyboard.Keyboard;
import sandstore.shell.reply.ReplyPrinter;
import sandstore.wire.text.English;

/** Reads lines at a terminal and runs them, until the user leaves. */
public final class Prompt {
  private static final Logger LOG = LoggerFactory.getLogger(Prompt.class);
  private static final List<String> EXIT_WORDS = List.of("exit", "quit");

  private static final long KEY_POLL_MILLIS = 100;

  private final LabSession lab;
  private final Terminal terminal;
  private final TerminalAbilities abilities;
  private final Path history;
  private final LabReader reader;
  private final TerminalOutput output;
  private final Path workingFolder;
  private final FullScreen views;
  private final PromptPrinter promptPrinter;
  private final FailureReporter failures = new FailureReporter();
  private Optional<Invitation> invitation = Optional.empty();
  private Optional<String> stored = Optional.empty();
  private Optional<Invitation> reminder = Optional.empty();

  /**
   * @param home holds the history of typed lines
   * @param workingFolder local paths are relative to it
   * @param views shows some results on the whole terminal
   */
  public Prompt(
      LabSession lab,
      Terminal terminal,
      TerminalAbilities abilities,
      Path home,
      Path workingFolder,
      FullScreen views) {
    this.views = views;
    this.workingFolder = workingFolder;
    this.lab = lab;
    lab.usePrompt();
    this.terminal = Keyboard.attachTo(terminal);
    this.abilities = abilities;
    this.history = LabHome.historyFile(home);
    this.reader = readerOn(this.terminal);
    this.output = new TerminalOutput(terminal, reader, abilities.redraws(), abilities.colours());
    this.promptPrinter = new PromptPrinter(output, views, System::nanoTime);
  }

  /** Makes a line reader. All readers share one history. */
  private LabReader readerOn(Terminal terminal) {
    boolean own = terminal.equals(this.terminal);
    LabReader reader = new LabReader(terminal, own && abilities.rewraps());
    Supplier<List<String>> commands = this::commands;
    Completion completion =
        new Completion(
            commands,
            lab::spec,
            lab::view,
            new CancellableListing(new RemoteFolder(lab), reader::hasTypedText),
            new CancellableListing(new LocalFolder(workingFolder), reader::hasTypedText),
            lab::timeline);
    reader.setParser(GuardedEditor.parser(new LineParser(), failures));
    reader.setCompleter(GuardedEditor.completer(completion, failures));
    if (abilities.colours()) {
      reader.setHighlighter(GuardedEditor.highlighter(new SyntaxColours(commands), failures));
    }
    if (abilities.redraws()) {
      reader.suggests(GuardedEditor.suggestion(() -> suggestion(own), failures));
    }
    reader.bindKeys();
    reader.setHistory(new LineHistory(failures));
    reader.setVariable(LineReader.HISTORY_FILE, history);
    reader.setVariable(LineReader.BELL_STYLE, "none");
    reader.option(LineReader.Option.HISTORY_IGNORE_SPACE, true);
    reader.option(LineReader.Option.HISTORY_IGNORE_DUPS, true);
    reader.option(LineReader.Option.HISTORY_TIMESTAMPED, false);
    reader.option(LineReader.Option.DISABLE_EVENT_EXPANSION, true);
    reader.option(LineReader.Option.AUTO_MENU, abilities.redraws());
    return reader;
  }

  private String suggestion(boolean atPrompt) {
    Optional<String> watch = atPrompt ? views.requiredView(terminal.getSize()) : Optional.empty();
    return watch.orElseGet(() -> lab.card().suggestion());
  }

  /** Asks a new user this question after the welcome. */
  public void invite(Invitation question) {
    invitation = Optional.of(question).filter(i -> isNew());
  }

  /**
   * The welcome mentions the cluster whose data is in this home.
   *
   * @param cluster its kind, in words
   */
  public void showStoredCluster(String cluster) {
    stored = Optional.of(cluster);
  }

  /**
   * Shows this text before the first prompt, unless the user is new. If the first line is empty,
   * its command runs.
   */
  public void showReminder(Invitation next) {
    reminder = Optional.of(next).filter(text -> !isNew());
  }

  private boolean isNew() {
    return lab.host().isEmpty() && !Files.exists(history);
  }

  private List<String> commands() {
    List<String> all = new ArrayList<>(lab.commands());
    EXIT_WORDS.stream().filter(l -> !all.contains(l)).forEach(all::add);
    return all;
  }

  /**
   * Runs until the user has left, or the lab of another process has ended. Then it takes the
   * cluster down if it belongs to this process.
   *
   * @param plainPrinter prints replies if nothing can be redrawn; empty for the usual printer
   * @param withNews also print important events
   */
  public void run(Optional<ReplyPrinter> plainPrinter, boolean withNews)
      throws InterruptedException {
    Attributes before = turnOffEcho();
    Interrupts interrupts = Interrupts.passTo(terminal);
    try (interrupts) {
      readAndRun(plainPrinter, withNews);
    } finally {
      restore(before);
    }
  }

  private void restore(Attributes before) {
    try {
      reader.setBracketedPaste(false);
      terminal.setAttributes(before);
    } catch (RuntimeException gone) {
      LOG.debug("the terminal is closed", gone);
    }
  }

  /**
   * Keys that are typed while a command runs are not shown, and stay for the next line. The
   * terminal passes them on one by one, because by whole lines a Ctrl-D would be lost.
   */
  private Attributes turnOffEcho() {
    Attributes before = terminal.getAttributes();
    Attributes quiet = new Attributes(before);
    quiet.setLocalFlag(Attributes.LocalFlag.ECHO, false);
    quiet.setLocalFlag(Attributes.LocalFlag.ICANON, false);
    quiet.setControlChar(Attributes.ControlChar.VMIN, 1);
    quiet.setControlChar(Attributes.ControlChar.VTIME, 0);
    terminal.setAttributes(quiet);
    return before;
  }

  private void readAndRun(Optional<ReplyPrinter> plainPrinter, boolean withNews)
      throws InterruptedException {
    ReplyPrinter printer =
        plainPrinter.isEmpty()
            ? promptPrinter
            : new FittedPrinter(plainPrinter.get(), views, output);
    RunningCommand running = new RunningCommand(lab, terminal);
    TypedLines lines = typedLines(running);
    welcome();
    lab.columns(output::columns);
    Subscription replySubscription =
        lab.addReplyListener(plainPrinter.isEmpty() ? promptPrinter::defer : printer);
    Optional<EventNews> news =
        withNews ? Optional.of(new EventNews(lab, output, failures)) : Optional.empty();
    try (PromptRefresher refresher = new PromptRefresher(lab, output, tick(news), failures)) {
      Optional<String> entered = firstLine(lines); // before other threads write to the terminal
      refresher.start();
      news.ifPresent(n -> n.beforeEachLine(refresher::refreshSoon));
      news.ifPresent(n -> promptPrinter.beforeDeferred(n::flush));
      Runnable resumed =
          () -> {
            var unused = turnOffEcho();
            refresher.forget();
          };
      Consumer<Reply> afterNews =
          reply -> {
            if (reply instanceof Reply.Result && !lab.position().isEmpty()) {
              news.ifPresent(EventNews::flush);
            }
            printer.accept(reply);
          };
      EnteredText.Runner runner =
          line -> {
            if (plainPrinter.isEmpty()) {
              Optional<String> watch = views.requiredView(terminal.getSize());
              if (watch.isPresent() && views.changesCluster(line)) {
                return new CommandResult(2, "do this step in the view", watch.get() + " opens it");
              }
              var view = views.viewFor(line, terminal.getSize());
              if (view.isPresent()) {
                show(view.get(), refresher);
                refresher.refresh();
                return CommandResult.OK;
              }
              promptPrinter.started(line);
            }
            news.ifPresent(n -> n.onCommand(true));
            AtomicBoolean fromJob = new AtomicBoolean();
            Consumer<Reply> job = promptPrinter::acceptFromJob;
            CommandResult outcome =
                running.run(
                    line,
                    reply -> (fromJob.get() ? job : afterNews).accept(reply),
                    new PromptDialog(terminal, output),
                    resumed);
            fromJob.set(plainPrinter.isEmpty());
            news.ifPresent(n -> n.onCommand(false));

            promptPrinter
                .takeFullScreenResult()
                .ifPresent(result -> show(host -> views.show(result, host), refresher));
            refresher.refresh();
            return outcome;
          };
      EnteredText text =
          new EnteredText(
              runner, running::stopped, this::leaves, printer, reader.getHistory()::add);
      while (entered.isPresent()
          && runEntered(text, entered.get(), running)
          && lab.endReason().isEmpty()) {
        entered = lines.nextOr(this::prompt, reminder.map(Invitation::line).orElse(""));
        reminder = Optional.empty();
      }
    }
    // The user leaves, so the end of the nodes is no news.
    news.ifPresent(EventNews::close);
    replySubscription.close();
    leave();
  }

  /**
   * Shows kept lines page by page. Any other key than space and Enter shows all, and begins the
   * next line.
   */
  private void turnPages(RunningCommand running) {
    try {
      while (output.keptLines() > 0 && !running.stopped()) {
        output.bar(
            Style.WARN.of(
                "── "
                    + English.count(output.keptLines(), "more line")
                    + ": press space or Enter ──"));
        int key = NonBlockingReader.READ_EXPIRED;
        while (key == NonBlockingReader.READ_EXPIRED
            && !running.stopped()
            && lab.endReason().isEmpty()) {
          key = terminal.reader().peek(KEY_POLL_MILLIS);
        }
        if (" \r\n".indexOf(key) < 0) {
          return;
        }
        var unused = terminal.reader().read();
        output.turnPage(false);
      }
    } catch (IOException e) {
      LOG.debug("the terminal is closed", e);
    } finally {
      output.noBar();
      output.turnPage(true);
    }
  }

  /** Reads lines from the keyboard. Ctrl-C between two lines stops the next command. */
  private TypedLines typedLines(RunningCommand running) {
    running.handleInterrupts();
    reader.onBegin(() -> {
      running.clearInterrupts();
      output.begin();
    });
    return new TypedLines(
        reader,
        output,
        () -> {
          var unused = turnOffEcho();
          running.handleInterrupts();
        });
  }

  private Runnable tick(Optional<EventNews> news) {
    Thread reading = Thread.currentThread();
    return () -> {
      failures.attempt("the progress bar", promptPrinter::tick);
      failures.attempt("the display of events", () -> news.ifPresent(EventNews::tick));
      failures.next().ifPresent(line -> output.printAbove(Style.WARN.of(line)));
      lab.endReason().ifPresent(why -> stopReading(reading));
    };
  }

  /** Returns false if the user leaves. A failure loses only the entered lines. */
  private boolean runEntered(EnteredText text, String entered, RunningCommand running)
      throws InterruptedException {
    if (CharMatcher.anyOf(";\n").matchesNoneOf(entered)) { // a later command must not run unseen
      output.allowPaging();
    }
    try {
      return text.run(entered);
    } catch (RuntimeException e) {
      LOG.error("running {}", entered, e);
      output.printAbove(
          Style.BAD.of("the answer could not be shown (details: lab.log in the home folder)"));
      return true;
    } finally {
      turnPages(running);
    }
  }

  private String prompt() {
    Supplier<String> state = () -> PromptText.of(lab.position(), lab.view());
    String prompt = failures.attempt("the text of the prompt", state, () -> "lab > ");
    return abilities.colours() ? prompt : Style.strip(prompt);
  }

  /** Shows one result on the whole terminal, without a prompt. */
  public void only(Reply.Result result) {
    Attributes before = turnOffEcho();
    Interrupts interrupts = Interrupts.passTo(terminal);
    try (interrupts) {
      show(host -> views.show(result, host));
    } finally {
      restore(before);
    }
  }

  private void show(Consumer<FullScreen.Host> view) {
    List<Thread> unfinished = new ArrayList<>();
    var host =
        new FullScreen.Host(
            terminal,
            this::readerOn,
            output::printAbove,
            output.viewNotes(),
            promptPrinter::printDeferred,
            unfinished::add);
    output.showView(() -> view.accept(host));
    for (Thread command : unfinished) {
      new RunningCommand(lab, terminal)
          .await(
              command,
              () ->
                  output.printAbove(
                      Style.DIM.of("the command from the view still runs; Ctrl-C stops it")));
    }
  }

  /** Shows a result on the whole terminal. If that fails, the prompt comes back. */
  private void show(Consumer<FullScreen.Host> view, PromptRefresher refresher) {
    try {
      show(view);
      reader.getHistory().load(); // with the lines that were typed in the view
    } catch (IOException | RuntimeException e) {
      LOG.error("the view", e);
      output.printAbove(
          Style.BAD.of("the view failed and was closed (details: lab.log in the home folder)"));
    }
    refresher.forget();
  }

  /** The lab has ended, so a line could not run any more. */
  private void stopReading(Thread reading) {
    reader.locked(() -> {
      if (reader.typing()) {
        reading.interrupt();
      }
    });
  }

  /**
   * Returns the line that the answer to the invitation runs; an empty line if there is no
   * invitation or the answer is no; nothing if the user leaves.
   */
  private Optional<String> firstLine(TypedLines lines) {
    if (invitation.isEmpty()) {
      return Optional.of("");
    }
    String question = Style.STRONG.of(invitation.get().question()) + " ";
    return lines
        .answer(abilities.colours() ? question : Style.strip(question), "n")
        .map(typed -> typed.isEmpty() ? invitation.get().line() : typed)
        .map(typed -> typed.matches("(?i)no?") ? "" : typed);
  }

  /** In a lesson, {@code quit} ends the lesson. */
  private boolean leaves(String line) {
    return EXIT_WORDS.contains(line) && (line.equals("exit") || lab.position().isEmpty());
  }

  private void welcome() {
    Optional<String> host = lab.host();
    if (host.isPresent()) {
      output.printAbove(Welcome.attached(host.get()));
    } else if (lab instanceof Lab own && own.lifecycle().joined().isPresent()) {
      output.printAbove(Welcome.joined());
    } else if (isNew()) {
      Welcome.lines(stored).forEach(output::printAbove);
    } else {
      reminder.ifPresent(next -> next.question().lines().forEach(output::printAbove));
    }
  }

  private void leave() {
    ClusterView view = lab.view();
    Optional<String> why = lab.endReason().map(Style.WARN::of);
    Optional<String> attached = lab.host().map(host -> Farewell.attached(host, view));
    Optional<String> joined =
        lab instanceof Lab own
            ? own.lifecycle().joined().map(JoinedText::leaving)
            : Optional.empty();
    why.or(() -> attached)
        .or(() -> joined)
        .or(() -> Farewell.of(view))
        .ifPresent(output::printAbove);
    output.close();
    lab.close();
  }
}
