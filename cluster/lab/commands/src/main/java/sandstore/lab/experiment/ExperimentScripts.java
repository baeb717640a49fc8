// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.consent.NamedProgram;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.ResourceText;
import sandstore.lab.text.TextFile;
import sandstore.wire.text.English;

/**
 * Finds the script of an experiment: a file of the user or of a lesson, or else one that comes with
 * the lab.
 */
public final class ExperimentScripts {
  /** The names of those that come with the lab. */
  public static final List<String> SHIPPED =
      List.of("election-timeouts", "copysets", "tail", "backoff", "copies", "staleness");

  private ExperimentScripts() {}

  /** One of {@link #SHIPPED}. */
  public static Experiment shipped(String name) {
    return ExperimentParser.parse(name, resource(name));
  }

  /** The text for a new file: a shipped experiment of that name, or else the commented example. */
  static String starter(String name) {
    return resource(SHIPPED.contains(name) ? name : "starter");
  }

  private static String resource(String name) {
    return ResourceText.of(ExperimentScripts.class, name + Experiment.EXTENSION);
  }

  static String withExtension(String typed) {
    return typed.endsWith(Experiment.EXTENSION) ? typed : typed + Experiment.EXTENSION;
  }

  /** The name of the experiment in a file. */
  static String nameOf(Path file) {
    return String.valueOf(file.getFileName()).replaceFirst("(\\.experiment)?(\\.txt)?$", "");
  }

  /** Throws {@link UsageException} if there is no such script, or it has a mistake. */
  static Experiment find(CommandContext context, String typed) throws IOException {
    Optional<Path> file = fileOf(context, typed);
    if (file.isPresent()) {
      if (SHIPPED.contains(typed)) {
        context.note("this is your file " + withExtension(typed) + ", not the lab's own " + typed);
      }
      Experiment own = read(file.get());
      return context.mayRunPrograms()
          ? own.withPrograms(file.get().toAbsolutePath().resolveSibling(""))
          : own;
    }
    if (!SHIPPED.contains(typed)) {
      throw new UsageException(
          "there is no experiment " + Style.sanitize(typed) + ", and no such local file",
          "the lab has " + English.and(SHIPPED) + "; experiment new NAME begins your own");
    }
    return shipped(typed);
  }

  static Optional<Path> fileOf(CommandContext context, String typed) {
    return Stream.of(withExtension(typed), typed)
        .filter(name -> !SHIPPED.contains(name))
        .map(context::local)
        .filter(Files::isRegularFile)
        .findFirst();
  }

  /**
   * Gets the user's consent to the programs of a script, unless the script is her own.
   *
   * @param checked what {@link #find} has returned; its lines have no mistake
   */
  static void requireConsent(CommandContext context, String typed, Experiment checked)
      throws IOException, InterruptedException {
    List<NamedProgram> programs = new ArrayList<>();
    for (String name : checked.programNames()) {
      programs.add(NamedProgram.inFile(checked.programs().orElseThrow().resolve(name)));
    }
    Optional<Path> file = fileOf(context, typed);
    if (file.isEmpty() || !context.consent().store().isOwn(file.get())) {
      context.consent().require(withExtension(checked.name()), programs);
    }
  }

  /** The script in a text, without the right to start a program. */
  public static Experiment parse(String name, String text) {
    return ExperimentParser.parse(name, text);
  }

  /** The script in a file, without the right to start a program. */
  public static Experiment read(Path file) throws IOException {
    return ExperimentParser.parse(nameOf(file), TextFile.read(file, Experiment.MAX_BYTES).text());
  }

  /** The names of the scripts in a folder. */
  static List<String> in(Path folder) throws IOException {
    return MoreFiles.listFiles(folder).stream()
        .filter(file -> file.toString().endsWith(Experiment.EXTENSION))
        .map(ExperimentScripts::nameOf)
        .sorted()
        .toList();
  }
}
