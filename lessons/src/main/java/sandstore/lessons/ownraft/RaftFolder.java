// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lab.event.LabEvent;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputFolder;
import sandstore.lab.output.OutputKind;
import sandstore.lab.record.RecordingWriter;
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

/** The learner's working folder: the program, and the last failure. */
public record RaftFolder(Path path) {
  static final String SCRIPT = "raft-failure.txt";
  static final String RECORDING = "raft-failure.rec";
  private static final int MAX_SCRIPT_BYTES = 64 << 20;

  /** The language of the skeleton that the learner saved last. */
  private Optional<ProgramLanguage> newest() {
    return Stream.of(ProgramLanguage.values())
        .filter(language -> Files.isRegularFile(file(language)))
        .max(Comparator.comparingLong(language -> file(language).toFile().lastModified()));
  }

  /** When the learner last saved a Raft, in milliseconds since 1970; 0 if there is none. */
  public long savedAt() {
    return newest().map(language -> file(language).toFile().lastModified()).orElse(0L);
  }

  Path file(ProgramLanguage language) {
    return path.resolve(language.fileName());
  }

  /** The line that runs the learner's program. */
  String command(RaftOptions options) {
    if (options.rules != null && !options.rules.isBlank()) {
      return options.rules;
    }
    return options
        .language()
        .or(this::newest)
        .filter(language -> Files.isRegularFile(file(language)))
        .map(language ->
            hasSeveralFiles(language) ? language.commandForSeveralFiles() : language.command())
        .orElseThrow(() ->
            new UsageException(
                "this folder has no "
                    + options
                        .language()
                        .map(ProgramLanguage::fileName)
                        .orElse("raft.py, Raft.java, raft.mjs or raft.go"),
                "exercise start raft writes a skeleton; --rules COMMAND names another program"));
  }

  /** The files of the other exercises are Java too, and do not count. */
  private boolean hasSeveralFiles(ProgramLanguage language) {
    return sources(language).filter(file -> !file.toString().endsWith("Rule.java")).count() > 1;
  }

  private Stream<Path> sources(ProgramLanguage language) {
    return Stream.ofNullable(path.toFile().list())
        .flatMap(Stream::of)
        .filter(name -> ProgramLanguage.ofFile(name).equals(Optional.of(language)))
        .map(path::resolve);
  }

  /**
   * The files that a command names. For a skeleton, these are all files of its language in this
   * folder.
   */
  List<Path> filesOf(String command) {
    for (ProgramLanguage language : ProgramLanguage.values()) {
      if (command.equals(language.commandForSeveralFiles())) {
        return sources(language).toList();
      }
    }
    return CommandLineParser.parse(command).stream()
        .flatMap(statement -> statement.words().stream())
        .map(word -> path.resolve(word.text()))
        .filter(Files::isRegularFile)
        .toList();
  }

  /**
   * Replaces the saved failure.
   *
   * @param home keeps the record of the written files
   * @throws UsageException if one of the two files is not the lab's; then neither is written
   */
  void save(FailedRun failure, OutputFolder output, Path home) throws IOException {
    OutputKind kind = OutputKind.of("exercise run raft", home);
    OutputFile recording = output.file(RECORDING, kind);
    FailureText text = new FailureText(failure);
    output.file(SCRIPT, kind).write(text.script());
    try (RecordingWriter writer = new RecordingWriter(recording, ClusterView.EMPTY, 0, 0)) {
      for (Event event : text.events()) {
        writer.add(
            output.paths().removeFrom(new LabEvent(writer.events() + 1, event.getNanos(), event)));
      }
    }
  }

  Optional<RunScript> savedFailure() throws IOException {
    if (!Files.exists(path.resolve(SCRIPT))) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          RunScript.parse(TextFile.read(path.resolve(SCRIPT), MAX_SCRIPT_BYTES).lines()));
    } catch (IllegalArgumentException e) {
      throw new UsageException(
          SCRIPT + " cannot be played: " + e.getMessage(), "correct the file, or delete it");
    }
  }

  /**
   * The steps of the saved failure with the program's recorded answers. It runs no program. If the
   * script is missing or damaged, there are no steps.
   */
  public SavedRun savedRun() throws IOException {
    try {
      return SavedRun.parse(TextFile.read(path.resolve(SCRIPT), MAX_SCRIPT_BYTES).lines());
    } catch (NoSuchFileException | IllegalArgumentException e) {
      return new SavedRun(RaftStage.ELECTION, RunStart.empty(3), List.of());
    }
  }

  static UsageException noFailure() {
    return new UsageException(
        "this folder has no saved failure", "search for one: exercise run raft");
  }
}
