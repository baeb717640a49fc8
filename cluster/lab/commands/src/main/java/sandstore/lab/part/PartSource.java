// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.io.MoreFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandContext;
import sandstore.lab.reply.Style;
import sandstore.lab.source.ProgramSources;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.part.Interpreter;
import sandstore.wire.part.LineProgram;
import sandstore.wire.part.PartKind;
import sandstore.wire.program.ProgramLauncher;

/**
 * What decides a part: an example, or a program of the user.
 *
 * @param name for messages
 * @param file its program, which is loaded again when it changes
 * @param program empty for an example
 */
record PartSource(PartKind kind, String name, Optional<Path> file, Optional<Program> program) {
  private static final int MARK_BYTES = 4096;

  /** Only a caller with the right to run programs gets one. */
  record Program(ProgramLauncher launcher, List<String> command, Path folder) {
    LineProgram start(Duration timeout, Duration startTimeout) throws IOException {
      return new LineProgram(launcher, command, folder, timeout, startTimeout);
    }
  }

  /**
   * Finds what the user has named.
   *
   * @param command a line for {@code sh} that runs the file; null if its extension says how
   * @throws UsageException if there is no such part, or the caller may start no program
   */
  static PartSource find(
      CommandContext context, Optional<PartKind> named, String typed, @Nullable String command)
      throws IOException {
    Optional<PartExample> example = PartExample.named(typed).filter(found -> command == null);
    if (example.isPresent()) {
      PartKind kind = example.get().kind();
      if (named.filter(other -> other != kind).isPresent()) {
        throw new UsageException(
            example.get().word() + " is an example of " + kind.word(),
            "part list names the examples of each part");
      }
      return new PartSource(kind, example.get().word(), Optional.empty(), Optional.empty());
    }
    context.requireRightToRunPrograms();
    Path file = context.local(typed).toAbsolutePath();
    if (!Files.isRegularFile(file)) {
      throw new UsageException(
          "there is no file and no example " + Style.sanitize(typed),
          "part new "
              + named.or(() -> PartKind.named(typed)).orElse(PartKind.PLACEMENT).word()
              + " writes a file; part list names the examples");
    }
    context.consent().rememberOwn(file);
    String name = String.valueOf(file.getFileName());
    return new PartSource(
        named.isPresent() ? named.get() : kindOf(file, name),
        Style.sanitize(name),
        Optional.of(file),
        Optional.of(
            new Program(
                context.lab().settings().programs(),
                command == null ? commandOf(file, name) : List.of("sh", "-c", command),
                file.resolveSibling(""))));
  }

  /** By the first line of a starter, or else by the name of the file. */
  private static PartKind kindOf(Path file, String name) throws IOException {
    String beginning = new String(MoreFiles.asByteSource(file).slice(0, MARK_BYTES).read(), UTF_8);
    String letters = CharMatcher.anyOf("-_").removeFrom(name.toLowerCase(Locale.ROOT));
    return Stream.of(PartKind.values())
        .filter(kind -> beginning.contains(PartStarter.MARK + kind.word()))
        .findFirst()
        .or(() ->
            Stream.of(PartKind.values())
                .filter(kind -> letters.contains(kind.word().replace("-", "")))
                .findFirst())
        .orElseThrow(() ->
            new UsageException(
                "the name " + Style.sanitize(name) + " does not say which part it is",
                "name the part first: part use placement "
                    + Style.sanitize(CommandLineParser.quoted(name))));
  }

  private static List<String> commandOf(Path file, String name) {
    Optional<Interpreter> language = Interpreter.ofFile(name);
    if (language.isEmpty() && !Files.isExecutable(file)) {
      if (ProgramSources.isScript(name)) {
        return List.of("sh", "-c", ProgramSources.of(file).command());
      }
      throw new UsageException(
          "the lab does not know how to run " + Style.sanitize(name),
          "make it executable, or add --command 'ruby FILE'");
    }
    List<String> words = new ArrayList<>();
    List<String> files = new ArrayList<>(List.of(name));
    if (language.equals(Optional.of(Interpreter.GO))) {
      words.addAll(List.of("env", "GO111MODULE=auto"));
      files.addAll(ProgramSources.of(file).goHelpers());
    }
    language.ifPresent(known -> Splitter.on(' ').split(known.command()).forEach(words::add));
    files.forEach(source -> words.add("./" + source));
    return List.copyOf(words);
  }

  Path folder() {
    return file.orElseThrow().resolveSibling("");
  }

  /**
   * Changes when the file is saved; empty while it is missing, as it is for a moment when some
   * editors save.
   */
  Optional<List<Long>> version() {
    return file.map(Path::toFile)
        .filter(File::isFile)
        .map(saved -> List.of(saved.lastModified(), saved.length()));
  }
}
