// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lab.event.LabEvent;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputFolder;
import sandstore.lab.output.OutputKind;
import sandstore.lab.record.RecordingWriter;
import sandstore.lab.source.ProgramSources;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TextFile;
import sandstore.lab.view.ClusterView;
import sandstore.ownraft.contract.ProgramLanguage;
import sandstore.ownraft.report.FailureText;
import sandstore.ownraft.report.SavedRun;
import sandstore.ownraft.search.FailedRun;
import sandstore.ownraft.search.RaftStage;
import sandstore.ownraft.search.RunScript;
import sandstore.ownraft.search.RunStart;
import sandstore.proto.Event;
import sandstore.wire.text.English;

/** The learner's working folder: the program, and the last failure. */
public record RaftFolder(Path path) {
  static final String SCRIPT = "raft-failure.txt";
  static final String RECORDING = "raft-failure.rec";
  private static final int MAX_SCRIPT_BYTES = 64 << 20;

  static final String START_SCRIPT = "raft.sh";
  static final List<String> MAIN_FILES =
      Stream.concat(
              Stream.of(ProgramLanguage.values()).map(ProgramLanguage::fileName),
              Stream.of(START_SCRIPT))
          .toList();

  /** When the learner last saved a Raft, in milliseconds since 1970; 0 if there is none. */
  public long savedAt() {
    return ProgramSources.newest(path, MAIN_FILES).map(ProgramSources::savedAt).orElse(0L);
  }

  Path file(ProgramLanguage language) {
    return path.resolve(language.fileName());
  }

  /** The main file of the learner's program; empty if {@code --rules} names the program. */
  Optional<Path> mainFile(RaftOptions options) {
    if (options.rules != null && !options.rules.isBlank()) {
      return Optional.empty();
    }
    List<String> names = options.language().map(one -> List.of(one.fileName())).orElse(MAIN_FILES);
    return Optional.of(
        ProgramSources.newest(path, names)
            .orElseThrow(() ->
                new UsageException(
                    "this folder has no " + English.or(names),
                    "exercise start raft writes a skeleton; --rules COMMAND names another program")));
  }

  /** The line that runs the learner's program. */
  String command(RaftOptions options) {
    return mainFile(options)
        .map(main -> ProgramSources.of(main).command())
        .orElseGet(() -> Objects.requireNonNull(options.rules));
  }

  /** The files of the learner's program, or of the programs that {@code --rules} names. */
  List<Path> files(RaftOptions options) {
    return mainFile(options)
        .map(Stream::of)
        .orElseGet(() ->
            CommandLineParser.parse(command(options)).stream()
                .flatMap(statement -> statement.words().stream())
                .map(word -> path.resolve(word.text()))
                .filter(Files::isRegularFile))
        .flatMap(main -> ProgramSources.pathsOf(main).stream())
        .toList();
  }

  /**
   * Saves a failure. If the learner has written or edited the usual files, it takes the names
   * {@code raft-failure-2}, and so on.
   *
   * @param home keeps the record of the written files
   */
  void save(FailedRun failure, OutputFolder output, Path home) throws IOException {
    OutputKind kind = OutputKind.of("exercise run raft", home);
    int number = 1;
    while (!output.force()
        && !(isFree(numbered(SCRIPT, number), kind) && isFree(numbered(RECORDING, number), kind))) {
      number++;
    }
    OutputFile recording = output.file(numbered(RECORDING, number), kind);
    FailureText text = new FailureText(failure);
    output.file(numbered(SCRIPT, number), kind).write(text.script());
    try (RecordingWriter writer = new RecordingWriter(recording, ClusterView.EMPTY, 0, 0)) {
      for (Event event : text.events()) {
        writer.add(
            output.paths().removeFrom(new LabEvent(writer.events() + 1, event.getNanos(), event)));
      }
    }
  }

  private boolean isFree(String name, OutputKind kind) throws IOException {
    Path file = path.resolve(name);
    return !Files.exists(file, LinkOption.NOFOLLOW_LINKS) || kind.wrote(file);
  }

  private static String numbered(String name, int number) {
    return number == 1 ? name : name.replace(".", "-" + number + ".");
  }

  /** The number of the script that was saved last, by the lab or by the learner. */
  private int latest() {
    int latest = 1;
    for (int number = 2; isUsed(number - 1) || isUsed(number); number++) {
      if (modified(number) > 0 && modified(number) >= modified(latest)) {
        latest = number;
      }
    }
    return latest;
  }

  private boolean isUsed(int number) {
    return Stream.of(SCRIPT, RECORDING)
        .anyMatch(name -> Files.exists(path.resolve(numbered(name, number))));
  }

  private long modified(int number) {
    return path.resolve(numbered(SCRIPT, number)).toFile().lastModified();
  }

  /** The name of the script of the saved failure. */
  String script() {
    return numbered(SCRIPT, latest());
  }

  /** The recording of the saved failure; it may be missing. */
  Path recording() {
    return path.resolve(numbered(RECORDING, latest()));
  }

  Optional<RunScript> savedFailure() throws IOException {
    if (!Files.exists(path.resolve(script()))) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          RunScript.parse(TextFile.read(path.resolve(script()), MAX_SCRIPT_BYTES).lines()));
    } catch (IllegalArgumentException e) {
      throw new UsageException(
          script() + " cannot be played: " + e.getMessage(), "correct the file, or delete it");
    }
  }

  /**
   * The steps of the saved failure with the program's recorded answers. It runs no program. If the
   * script is missing or damaged, there are no steps.
   */
  public SavedRun savedRun() throws IOException {
    try {
      return SavedRun.parse(TextFile.read(path.resolve(script()), MAX_SCRIPT_BYTES).lines());
    } catch (NoSuchFileException | IllegalArgumentException e) {
      return new SavedRun(RaftStage.ELECTION, RunStart.empty(3), List.of());
    }
  }

  static UsageException noFailure() {
    return new UsageException(
        "this folder has no saved failure", "search for one: exercise run raft");
  }
}
