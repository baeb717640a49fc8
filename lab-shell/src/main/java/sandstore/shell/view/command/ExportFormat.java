// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.command;

import static sandstore.lab.output.OutputKind.beginning;
import static sandstore.lab.output.OutputKind.ending;
import static sandstore.lab.output.OutputKind.lines;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.shell.web.ReplayFile;

/** The formats of {@code export}, and how each recognises an earlier export. */
enum ExportFormat {
  PNG,
  SVG,
  TXT,
  CAST,
  HTML;

  /**
   * @throws UsageException if the name has another extension
   */
  static ExportFormat of(Path file) {
    if (ReplayFile.isNameOf(file)) {
      return HTML;
    }
    String name = String.valueOf(file.getFileName());
    return Stream.of(values())
        .filter(format -> name.toUpperCase(Locale.ROOT).endsWith("." + format))
        .findFirst()
        .orElseThrow(() ->
            new UsageException(
                Style.sanitize(name) + " has no known extension",
                "use .png, .svg, .txt, .cast or .html"));
  }

  /** Checks the file before a picture is drawn. */
  static OutputFile file(Path path, boolean force) throws IOException {
    return OutputFile.of(path, of(path).kind().orAnyIf(force));
  }

  /** A frame begins with the status bar, and ends with the line of keys. */
  OutputKind kind() {
    return switch (this) {
      case PNG -> ExportedPng::recognises;
      case SVG ->
          beginning(
                  "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 \\d+ \\d+\""
                      + " font-family=\"monospace\" font-size=\"13\" xml:space=\"preserve\">\n")
              .and(ending("leave *</text>\n</svg>\n"));
      case TXT ->
          beginning(" ([a-z]+ \\d+|no cluster)\\b.*\n")
              .and(ending("\n .* \\? (help  )?q leave *\n"));
      case CAST ->
          beginning(
                  "\\{\"version\": 2, \"width\": \\d+, \"height\": \\d+, \"title\": \"Sandstore Lab: ")
              .and(lines("\\{\"version\".*|\\[[\\d.]+, \"o\", .*"));
      case HTML -> ReplayFile.REPLAY;
    };
  }
}
