// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import sandstore.lab.CommandContext;
import sandstore.lab.command.shared.CallerPaths;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

/** The options that write the result of an experiment to files. */
public final class ResultFiles {
  @Option(
      names = "--csv",
      paramLabel = "FILE",
      description = "write one row for each trial, with all its settings")
  private @Nullable String csv;

  @Option(names = "--svg", paramLabel = "FILE", description = "write the charts as a picture")
  private @Nullable String svg;

  @Option(
      names = "--html",
      paramLabel = "FILE",
      description = "write a report with the charts, the script and the machine")
  private @Nullable String html;

  @Option(names = "--force", description = "let these options replace an unrelated or edited file")
  private boolean force;

  private final Map<OutputFile, Function<ExperimentResult, String>> files = new LinkedHashMap<>();

  /** Whether no file is asked for. */
  public boolean isEmpty() {
    return csv == null && svg == null && html == null;
  }

  /**
   * Refuses a file that cannot be written.
   *
   * @param experiment its name; it replaces only its own results
   * @param beforeTrials whether new trials follow, so that no file can have the new bytes already
   */
  void check(CommandContext context, String experiment, boolean beforeTrials) throws IOException {
    OutputKind own = OutputKind.of("experiment " + experiment, context.lab().home());
    OutputKind kind = beforeTrials ? own : own.orEqual();
    files.clear();
    add(context, csv, kind, ResultCsv::of);
    add(context, svg, kind, ResultSvg::of);
    add(context, html, kind, ResultPage::of);
  }

  private void add(
      CommandContext context,
      @Nullable String name,
      OutputKind kind,
      Function<ExperimentResult, String> content)
      throws IOException {
    if (name == null) {
      return;
    }
    Path path = context.local(name);
    if (name.endsWith(Experiment.EXTENSION) || paths().contains(path)) {
      throw new UsageException(
          Style.sanitize(name) + " is the name of a script, or of another result",
          "give each file a name of its own");
    }
    files.put(OutputFile.of(path, kind.orAnyIf(force)).without(CallerPaths.of(context)), content);
  }

  List<Path> paths() {
    return files.keySet().stream().map(OutputFile::path).toList();
  }

  void write(ExperimentResult result) throws IOException {
    Map<OutputFile, String> texts = new LinkedHashMap<>();
    files.forEach((file, content) -> texts.put(file, content.apply(result)));
    OutputFile.writeAll(texts);
  }
}
