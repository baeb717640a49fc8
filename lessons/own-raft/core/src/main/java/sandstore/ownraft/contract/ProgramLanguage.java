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

  /** The text of its skeleton is this resource. */
  public String resource() {
    return "/own-raft/" + fileName;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
