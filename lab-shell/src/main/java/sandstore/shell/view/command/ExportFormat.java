// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.shell.web.ReplayFile;

/** The formats of {@code export}. */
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

  /**
   * Checks the file before a picture is drawn.
   *
   * @param home keeps the record of the written files
   */
  static OutputFile file(Path path, boolean force, Path home) throws IOException {
    return OutputFile.of(path, OutputKind.of("export " + of(path), home).orEqual().orAnyIf(force));
  }
}
