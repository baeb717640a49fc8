// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

/**
 * Something in the way of a task.
 *
 * @param text one or two sentences
 * @param remedy the line that removes it; {@link #RETRY} in a dead end
 */
public record Obstacle(String text, String remedy) {
  static final String RETRY = "retry";

  boolean isDeadEnd() {
    return remedy.equals(RETRY);
  }

  /** In Markdown. */
  String advice() {
    return text + " Type `" + remedy + "`" + (isDeadEnd() ? " to start this task again." : ".");
  }
}
