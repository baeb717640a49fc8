// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import sandstore.lab.output.OutputFile;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.JsonLines;
import sandstore.lab.source.ProgramSources;
import tools.jackson.core.JacksonException;

/**
 * The trials of one run, as lines of JSON in the private folder of the home. A file belongs to one
 * text of the script, one number of trials and one seed. Its name says whether the run has
 * finished.
 */
final class TrialJournal {
  private static final String FINISHED = ".jsonl";
  private static final String UNFINISHED = ".part";

  /** The first line. */
  record Header(int trials, long seed, String machine) {}

  /** What a file holds. */
  record Stored(Header header, List<TrialRecord> records) {}

  private final Header header;
  private final Path finished;
  private final Path unfinished;

  TrialJournal(Path home, Experiment experiment, Header header) throws IOException {
    this.header = header;
    String name = prefix(experiment) + header.trials() + "_" + header.seed();
    finished = folder(home).resolve(name + FINISHED);
    unfinished = folder(home).resolve(name + UNFINISHED);
  }

  private static Path folder(Path home) {
    return LabHome.privateFile(home, "experiments");
  }

  /**
   * The title, the explanations and the comments can change without losing the results. A part
   * cannot.
   */
  private static String prefix(Experiment experiment) throws IOException {
    Hasher hash = Hashing.sha256().newHasher().putString(commandsOf(experiment), UTF_8);
    var statements =
        experiment.variants().stream()
            .flatMap(variant -> Experiment.statements(experiment.allSteps().toList(), variant));
    for (String program : statements.flatMap(Experiment::programsOf).distinct().toList()) {
      for (Path file :
          ProgramSources.pathsOf(experiment.programs().orElseThrow().resolve(program))) {
        hash.putBytes(MoreFiles.asByteSource(file).hash(Hashing.sha256()).asBytes());
      }
    }
    return hash.hash().toString().substring(0, 16) + "_";
  }

  static String commandsOf(Experiment experiment) {
    return List.of(
            experiment.variables(),
            experiment.block(),
            experiment.setup().size(),
            experiment
                .allSteps()
                .map(step -> List.of(step.kind(), step.measure(), step.text()))
                .toList())
        .toString();
  }

  /** The trials of an unfinished run. */
  List<TrialRecord> unfinishedTrials() throws IOException {
    return Files.exists(unfinished)
        ? read(unfinished).map(Stored::records).orElse(List.of())
        : List.of();
  }

  /** Begins the file with these trials. */
  void begin(List<TrialRecord> records) throws IOException {
    Files.createDirectories(unfinished.getParent());
    List<String> lines = new ArrayList<>(List.of(JsonLines.MAPPER.writeValueAsString(header)));
    for (TrialRecord trial : records) {
      lines.add(JsonLines.MAPPER.writeValueAsString(trial));
    }
    OutputFile.replacing(unfinished).write(lines);
  }

  /** Uses no channel, because Ctrl-C would close it. */
  void add(TrialRecord trial) throws IOException {
    try (OutputStream out = new FileOutputStream(unfinished.toFile(), true)) {
      out.write((JsonLines.MAPPER.writeValueAsString(trial) + "\n").getBytes(UTF_8));
    }
  }

  void finish() throws IOException {
    Files.move(unfinished, finished, StandardCopyOption.ATOMIC_MOVE);
  }

  void discard() throws IOException {
    Files.deleteIfExists(unfinished);
  }

  /**
   * The name of the file, and then the lines of the finished run. Without one, it takes the last
   * finished run of any script with this seed. None if there is none.
   */
  List<String> finishedLines() throws IOException {
    Optional<Path> file =
        Files.exists(finished)
            ? Optional.of(finished)
            : newestFirst(finished.resolveSibling(""), name -> hasSeed(name, header.seed()))
                .stream()
                .findFirst();
    List<String> lines = new ArrayList<>();
    if (file.isPresent()) {
      lines.add(String.valueOf(file.get().getFileName()));
      lines.addAll(Files.readAllLines(file.get()));
    }
    return lines;
  }

  private static boolean hasSeed(String name, long seed) {
    return name.endsWith("_" + seed + FINISHED);
  }

  /** Whether {@link #finishedLines} are of this script, number of trials and seed. */
  boolean hasWritten(List<String> lines) {
    return lines.indexOf(String.valueOf(finished.getFileName())) == 0;
  }

  /** Reads {@link #finishedLines}; empty if they are of another seed. */
  static Optional<Stored> readFinished(List<String> lines, long seed) {
    return !lines.isEmpty() && hasSeed(lines.getFirst(), seed)
        ? read(lines.subList(1, lines.size()))
        : Optional.empty();
  }

  private static List<Path> newestFirst(Path folder, Predicate<String> named) throws IOException {
    List<Path> files = Files.isDirectory(folder) ? MoreFiles.listFiles(folder) : List.of();
    return files.stream()
        .filter(file -> named.test(String.valueOf(file.getFileName())))
        .sorted(Comparator.comparingLong((Path file) -> file.toFile().lastModified()).reversed())
        .toList();
  }

  /** The last run of this script that has a trial. */
  static Optional<Stored> latest(Path home, Experiment experiment) throws IOException {
    String prefix = prefix(experiment);
    for (Path file : newestFirst(folder(home), name -> name.startsWith(prefix))) {
      Optional<Stored> stored = read(file).filter(run -> !run.records().isEmpty());
      if (stored.isPresent()) {
        return stored;
      }
    }
    return Optional.empty();
  }

  private static Optional<Stored> read(Path file) throws IOException {
    return read(new String(Files.readAllBytes(file), UTF_8).lines().toList());
  }

  /** Ends at a line that a crash has left incomplete. */
  private static Optional<Stored> read(List<String> lines) {
    Optional<Stored> stored = Optional.empty();
    try {
      for (String line : lines) {
        if (stored.isEmpty()) {
          stored =
              Optional.of(
                  new Stored(JsonLines.MAPPER.readValue(line, Header.class), new ArrayList<>()));
        } else {
          stored.get().records().add(JsonLines.MAPPER.readValue(line, TrialRecord.class));
        }
      }
      return stored;
    } catch (JacksonException incomplete) {
      return stored;
    }
  }
}
