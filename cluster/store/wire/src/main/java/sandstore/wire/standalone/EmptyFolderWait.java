// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.standalone;

import java.util.Arrays;

/**
 * What a node with an empty folder waits for. {@code Hello} and recorded events carry it as a
 * sentence. Other releases read and write the same sentences, so they must not change.
 */
public enum EmptyFolderWait {
  /** The node knows of no cluster yet. */
  INIT("its folder is empty; it waits for init, or for a leader"),
  /** The cluster was founded, but no node leads. */
  LEADER("its folder is empty; it waits for a leader that admits it"),
  /** Joining would give up the only copy of a chunk, so an operator must decide. */
  OPERATOR("its folder is empty: its old folder has the only copy of "),
  /** Any other sentence, or none. */
  OTHER("");

  private final String text;

  EmptyFolderWait(String text) {
    this.text = text;
  }

  /** Classifies the sentence of a node. */
  public static EmptyFolderWait of(String sentence) {
    return Arrays.stream(values())
        .filter(wait -> sentence.startsWith(wait.text))
        .findFirst()
        .orElseThrow();
  }

  /** The sentence, or its beginning if details follow. */
  public String text() {
    return text;
  }
}
