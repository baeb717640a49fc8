// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The languages that have a skeleton. A program in any other language is named with {@code
 * --rules}.
 */
public enum ProgramLanguage {
  PYTHON("python3", "raft.py"),
  JAVA("java", "Raft.java"),
  JAVASCRIPT("node", "raft.mjs"),
  GO("go run", "raft.go");

  private final String interpreter;
  private final String fileName;

  ProgramLanguage(String interpreter, String fileName) {
    this.interpreter = interpreter;
    this.fileName = fileName;
  }

  /** The language of a file, by its extension in any case. */
  public static Optional<ProgramLanguage> ofFile(String name) {
    return Stream.of(values())
        .filter(language ->
            name.toLowerCase(Locale.ROOT)
                .endsWith(language.fileName.substring(language.fileName.indexOf('.'))))
        .findFirst();
  }

  public String fileName() {
    return fileName;
  }

  /** The line that runs the file in its folder. */
  public String command() {
    return interpreter + " " + fileName;
  }

  /** Like {@link #command}, if the file uses other source files in or below its folder. */
  public String commandForSeveralFiles() {
    return switch (this) {
      case PYTHON, JAVASCRIPT -> command();
      case JAVA ->
          "javac -encoding UTF-8 -d raft-classes -cp . Raft.java && java -cp raft-classes Raft";
      case GO -> "GO111MODULE=auto go run ."; // works with and without go.mod
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
