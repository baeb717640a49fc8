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
  JAVASCRIPT("node", "raft.mjs");

  private final String interpreter;
  private final String fileName;

  ProgramLanguage(String interpreter, String fileName) {
    this.interpreter = interpreter;
    this.fileName = fileName;
  }

  /** The language of a file, by its extension in any case. */
  public static Optional<ProgramLanguage> ofFile(String name) {
    return Stream.of(values())
        .filter(
            language ->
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

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
