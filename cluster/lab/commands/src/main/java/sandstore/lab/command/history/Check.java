package sandstore.lab.command.history;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.READ_ONLY;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.command.shared.CallerPaths;
import sandstore.lab.command.shared.LocalFiles;
import sandstore.lab.history.FailedCas;
import sandstore.lab.history.History;
import sandstore.lab.history.HistoryException;
import sandstore.lab.history.HistoryFormat;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.OperationType;
import sandstore.lab.history.PrivateContents;
import sandstore.lab.history.SavedHistory;
import sandstore.lab.linearizability.CheckResult;
import sandstore.lab.linearizability.Checker;
import sandstore.lab.linearizability.HtmlPicture;
import sandstore.lab.linearizability.TextPicture;
import sandstore.lab.linearizability.Verdict;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputFolder;
import sandstore.lab.output.OutputKind;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.error.ErrorText;
import sandstore.wire.settings.TopologyFeature;
import sandstore.wire.text.English;

/** Judges a saved history. */
@Allow(
    to = {LESSON, REMOTE},
    options = "--format --init --failed-cas --save --save-format --html --force")
@Allow(to = LESSON, options = "--format --init --failed-cas --save --save-format --html --force")
@Allow(to = READ_ONLY, options = "--format --init --failed-cas")
@Command(
    name = "check",
    headerHeading = "Proving",
    description = "Checks whether a history of operations is linearizable; if not, shows why.",
    footer = {
      "A history is linearizable if its results can be explained by executing the operations one",
      "at a time, each at some moment between its call and its reply. The last line of the output",
      "is the verdict.",
      "Without FILE, the command checks all file operations since up, from every prompt and job.",
      "FILE can have the format jepsen-log, kv-line, edn or jsonl, and may be compressed with",
      "gzip. In a shell, lab check - reads standard input.",
      "Exit status: 0 linearizable, 1 not linearizable, 3 unknown.",
      "",
      "  check",
      "  check --save history.jsonl",
      "  check history.edn",
      "  check history.edn --init nil --html why.html",
      "",
      "Related words: verify, validate, consistency."
    })
@AutoService(LabCommand.class)
@Rights
public final class Check implements ImmediateCommand {
  private static final int WIDTH = 100;
  private static final int MIN_WIDTH = 60;
  private static final int MAX_KEYS_SHOWN = 6;
  private static final long PROGRESS_AFTER_NANOS = 1_000_000_000;

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      description = "a saved history; the default is the operations since up")
  private @Nullable String file;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description = "the format of FILE: jepsen-log, kv-line, edn, jsonl; detected by default")
  private @Nullable String format;

  @Option(
      names = "--init",
      paramLabel = "V",
      description =
          "initial value of each key: nil, 3, \"text\"; the default depends on the format")
  private @Nullable String init;

  @Option(
      names = "--failed-cas",
      paramLabel = "READING",
      description =
          "what a failed compare-and-set means: compared (it found another value) or not-done; the"
              + " default depends on the format")
  private @Nullable String failedCas;

  @Option(
      names = "--save",
      paramLabel = "OUT",
      description =
          "also save the history: as EDN if the name ends with .edn, otherwise as JSON Lines; a"
              + " folder gets one file for each key")
  private @Nullable String save;

  @Option(
      names = "--save-format",
      paramLabel = "FORMAT",
      description =
          "the format for --save: edn for Jepsen and Knossos, kv-line or jepsen-log for"
              + " Porcupine, or jsonl")
  private @Nullable String saveFormat;

  @Option(
      names = "--html",
      paramLabel = "OUT",
      description = "also write the verdict and a diagram to this HTML file")
  private @Nullable String html;

  @Option(
      names = "--force",
      description = "let --save and --html replace an unrelated or edited file")
  private boolean force;

  /** Where the command runs: at the prompt, or in a shell without a lab. */
  private record Caller(
      Function<String, Path> local,
      boolean json,
      Consumer<Reply> replies,
      int width,
      Supplier<PathRedactor> paths,
      Path home) {}

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    Caller caller =
        new Caller(
            context::local,
            context.json(),
            context::reply,
            Math.max(MIN_WIDTH, Math.min(WIDTH, context.lab().columns() - 1)),
            () -> CallerPaths.of(context),
            context.lab().home());
    if (file != null) {
      if (LocalFiles.isStandardInput(file) || isPipeOrDevice(context.local(file))) {
        throw new UsageException(
            "at the prompt, check reads regular files only", "in a shell: lab check " + file);
      }
      context.propagateFailure(judgeFile(file, caller));
      return;
    }
    if (format != null || init != null || failedCas != null) {
      throw new UsageException(
          "--format, --init and --failed-cas need a FILE", "check FILE --format edn");
    }
    Cluster cluster = context.cluster();
    String about = "operations on files since up";
    CommandResult result =
        judge(cluster.recorder().history(), HistoryValue.NIL, cluster.fresh(), about, caller);
    if (cluster.spec().has(TopologyFeature.QUORUMS)
        && result.equals(outcome(Verdict.NOT_LINEARIZABLE, ""))) {
      result =
          result
              .withMessage(result.message() + ", and the topology leaderless allows that")
              .withHint(
                  "quorums promise less; invariants checks what they promise, and why /KEY explains each read");
    }
    context.propagateFailure(result);
  }

  private static boolean isPipeOrDevice(Path path) {
    return Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path);
  }

  /**
   * Judges a file without a lab.
   *
   * @param home records the written files, if it exists
   */
  public CommandResult examine(
      Path home, Function<String, Path> local, boolean json, Consumer<Reply> replies)
      throws InterruptedException, IOException {
    if (file == null) {
      throw new UsageException(
          "FILE is missing",
          "lab check FILE checks a saved history; at the prompt, check uses the operations since"
              + " up");
    }
    return judgeFile(
        file,
        new Caller(
            local,
            json,
            replies,
            WIDTH,
            () -> new PathRedactor(List.of(), List.of(local.apply("."))),
            home));
  }

  private CommandResult judgeFile(String path, Caller caller)
      throws InterruptedException, IOException {
    String name =
        LocalFiles.isStandardInput(path)
            ? "standard input"
            : Style.sanitize(path.replaceFirst("^.*/(?=.)", ""));
    try {
      SavedHistory saved = read(path, name, caller);
      HistoryValue start = init == null ? saved.start() : HistoryValue.parse(init);
      String about = name + " (" + saved.format().word() + ")";
      if (hasValues(saved.history())) {
        about += ", initial value " + start.shown() + (init == null ? " (--init changes it)" : "");
      }
      return judge(saved.history(), start, true, about, caller);
    } catch (HistoryException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    } catch (IllegalArgumentException e) {
      throw new UsageException(name + ": " + e.getMessage());
    } catch (OutOfMemoryError e) {
      throw new UsageException(name + ": " + ErrorText.of(e), "check it in parts");
    }
  }

  private SavedHistory read(String path, String name, Caller caller) {
    Optional<HistoryFormat> written = constant(format, HistoryFormat.values(), HistoryFormat::word);
    Optional<FailedCas> failed = constant(failedCas, FailedCas.values(), FailedCas::word);
    try (InputStream in =
        path.equals("-") ? System.in : Files.newInputStream(caller.local().apply(path))) {
      return SavedHistory.read(in, name, written, failed);
    } catch (IOException e) {
      throw new UsageException(name + " cannot be read: " + ErrorText.of(e));
    }
  }

  /** Whether the initial value matters; locks and sets always begin free and empty. */
  private static boolean hasValues(History history) {
    Set<OperationType> onValues =
        Set.of(OperationType.READ, OperationType.WRITE, OperationType.CAS);
    return history.operations().stream().anyMatch(o -> onValues.contains(o.type()));
  }

  /** The constant that an option names; empty if the option is not used. */
  private static <T> Optional<T> constant(
      @Nullable String word, T[] all, Function<T, String> wordOf) {
    if (word == null) {
      return Optional.empty();
    }
    Optional<T> found = Stream.of(all).filter(one -> wordOf.apply(one).equals(word)).findFirst();
    if (found.isEmpty()) {
      String names = Stream.of(all).map(wordOf).collect(Collectors.joining(", "));
      throw new UsageException("there is no " + Style.sanitize(word), "one of " + names);
    }
    return found;
  }

  /**
   * @param known whether {@code start} is certain; else a key may hold any value at first
   * @param about what the reply calls the history
   */
  private CommandResult judge(
      History history, HistoryValue start, boolean known, String about, Caller caller)
      throws InterruptedException, IOException {
    OutputFile page =
        html == null
            ? null
            : OutputFile.of(
                    caller.local().apply(html),
                    OutputKind.of("check --html", caller.home()).orEqual().orAnyIf(force))
                .without(caller.paths().get());
    String historyFailure = save == null ? "" : save(save, history, start, caller);
    long begun = System.nanoTime();
    CheckResult result =
        Checker.withDefaultMemory()
            .check(
                history,
                start,
                known,
                (done, keys) -> {
                  if (keys > 1 && System.nanoTime() - begun > PROGRESS_AFTER_NANOS) {
                    caller.replies().accept(new Reply.Progress("check", done, keys, "keys", ""));
                  }
                });
    double seconds = (System.nanoTime() - begun) / 1e9;
    String pageFailure =
        page == null ? "" : write(page, page(result, history, start, known, about));
    var fields =
        new CheckFields(
            result.verdict().words(),
            result.operations(),
            history.clients(),
            result.keys(),
            result.models(),
            start.shown(),
            Math.round(seconds * 1000) / 1000.0,
            history.remarks(),
            result.unknown(),
            result.wrongKeys(),
            result.counterexample().map(CheckFields.Example::of).orElse(null),
            page == null || !pageFailure.isEmpty() ? null : page.path());
    List<String> text =
        text(result, history, about, seconds, caller.width(), historyFailure, pageFailure);
    caller.replies().accept(new Reply.Result(fields, text, caller.json()));
    return outcome(result.verdict(), historyFailure.isEmpty() ? pageFailure : historyFailure);
  }

  /** A counterexample quotes contents, so it is searched again without the private ones. */
  private static String page(
      CheckResult result, History history, HistoryValue start, boolean known, String about)
      throws InterruptedException {
    History shareable = PrivateContents.removeFrom(history);
    CheckResult shown =
        result.counterexample().isPresent() && PrivateContents.areIn(history)
            ? Checker.withDefaultMemory().check(shareable, start, known, (_, _) -> {})
            : result;
    return HtmlPicture.page(shown, shareable, about);
  }

  /** Returns why the page was not written, or an empty text. */
  private String write(OutputFile page, String text) {
    try {
      page.write(text);
      return "";
    } catch (IOException e) {
      return "the page in " + html + " was not written: " + ErrorText.of(e);
    }
  }

  /** Writes the history to a file or folder. Returns what went wrong, or an empty string. */
  private String save(String named, History history, HistoryValue start, Caller caller) {
    Path to = caller.local().apply(named);
    boolean folder = named.endsWith("/") || Files.isDirectory(to);
    HistoryFormat usual =
        folder || named.endsWith(".edn") ? HistoryFormat.EDN : HistoryFormat.JSON_LINES;
    Path input =
        file == null || LocalFiles.isStandardInput(file)
            ? Path.of("/dev/stdin")
            : caller.local().apply(file);
    HistoryFiles files =
        new HistoryFiles(
            start,
            constant(saveFormat, HistoryFormat.values(), HistoryFormat::word).orElse(usual),
            OutputKind.of("check --save", caller.home()).orEqual().except(List.of(input)));
    PathRedactor paths = caller.paths().get();
    try {
      if (folder) {
        files.writeEachKey(history, new OutputFolder(to, force, paths));
      } else {
        files.write(history, to, force, paths);
      }
      return "";
    } catch (IOException e) {
      return "the history in "
          + named
          + (folder ? " is incomplete: " : " was not written: ")
          + ErrorText.of(e);
    }
  }

  private List<String> text(
      CheckResult result,
      History history,
      String about,
      double seconds,
      int width,
      String historyFailure,
      String pageFailure) {
    List<String> text = new ArrayList<>();
    String operations = English.count(result.operations(), "operation");
    String clients = English.count(history.clients(), "client");
    String size =
        operations + " by " + clients + (result.keys() > 1 ? " on " + result.keys() + " keys" : "");
    String time = ", checked in " + Math.round(seconds * 10) / 10.0 + " s";
    text.add(Style.DIM.of(Style.sanitize(about) + ": " + size + time));
    history.remarks().forEach(r -> text.add(Style.DIM.of(Style.sanitize(r))));
    if (result.counterexample().isPresent()) {
      text.add("");
      text.addAll(new TextPicture(result.counterexample().get(), width).lines());
    }
    List<String> others = result.wrongKeys().stream().skip(1).toList();
    if (!others.isEmpty()) {
      String keys = others.stream().limit(MAX_KEYS_SHOWN).collect(Collectors.joining(", "));
      String count = English.count(others.size(), "other key");
      String more = others.size() > MAX_KEYS_SHOWN ? " .." : "";
      text.add("also not linearizable: " + count + ": " + Style.sanitize(keys) + more);
    }
    if (save != null) {
      text.add(
          historyFailure.isEmpty() ? "the history is in " + save : Style.BAD.of(historyFailure));
    }
    result.unknown().forEach(u -> text.add(Style.WARN.of(Style.sanitize(u))));
    if (html != null) {
      text.add(pageFailure.isEmpty() ? "the page is in " + html : Style.BAD.of(pageFailure));
    }
    text.add("");
    Style style =
        switch (result.verdict()) {
          case LINEARIZABLE -> Style.GOOD;
          case NOT_LINEARIZABLE -> Style.BAD;
          case UNKNOWN -> Style.WARN;
        };
    text.add(style.of("verdict: " + result.verdict().words()));
    return text;
  }

  private static CommandResult outcome(Verdict verdict, String failure) {
    return switch (verdict) {
      case LINEARIZABLE -> failure.isEmpty() ? CommandResult.OK : new CommandResult(1, failure, "");
      case NOT_LINEARIZABLE ->
          new CommandResult(verdict.status(), "the history is not linearizable", "");
      case UNKNOWN ->
          new CommandResult(
              verdict.status(), "it is unknown whether the history is linearizable", "");
    };
  }
}
