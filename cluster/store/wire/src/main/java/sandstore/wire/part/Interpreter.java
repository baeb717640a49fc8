// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.part;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The languages whose files the lab can run without a command from the user. */
public enum Interpreter {
  PYTHON("python3", ".py"),
  JAVA("java", ".java"),
  JAVASCRIPT("node", ".mjs"),
  GO("go run", ".go");

  private final String command;
  private final String extension;

  Interpreter(String command, String extension) {
    this.command = command;
    this.extension = extension;
  }

  /** The language of a file, by its extension in any case. */
  public static Optional<Interpreter> ofFile(String name) {
    return Stream.of(values())
        .filter(language -> name.toLowerCase(Locale.ROOT).endsWith(language.extension))
        .findFirst();
  }

  /** The words before the name of the file. */
  public String command() {
    return command;
  }

  /** With its dot. */
  public String extension() {
    return extension;
  }
}
