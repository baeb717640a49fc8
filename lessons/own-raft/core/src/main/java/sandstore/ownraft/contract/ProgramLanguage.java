// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import java.util.Locale;
import java.util.Optional;
import sandstore.wire.part.Interpreter;

/**
 * The languages that have a skeleton. A program in any other language is named with {@code
 * --rules}.
 */
public enum ProgramLanguage {
  PYTHON("raft.py"),
  JAVA("Raft.java"),
  JAVASCRIPT("raft.mjs"),
  GO("raft.go");

  private final String fileName;

  ProgramLanguage(String fileName) {
    this.fileName = fileName;
  }

  /** The language of a file, by its extension in any case. */
  public static Optional<ProgramLanguage> ofFile(String name) {
    return Interpreter.ofFile(name).map(language -> valueOf(language.name()));
  }

  public String fileName() {
    return fileName;
  }

  /** The line that runs the file in its folder. */
  public String command() {
    return Interpreter.valueOf(name()).command() + " " + fileName;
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
