// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

/**
 * Something in the way of a task.
 *
 * @param text one or two sentences
 * @param remedy the line that removes it; {@link #RESET} in a dead end
 */
public record Obstacle(String text, String remedy) {
  static final String RESET = "lesson reset";

  boolean isDeadEnd() {
    return remedy.equals(RESET);
  }

  /** In Markdown. */
  String advice() {
    return text + " Type `" + remedy + "`" + (isDeadEnd() ? " to start this screen again." : ".");
  }
}
