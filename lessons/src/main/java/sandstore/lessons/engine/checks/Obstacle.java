// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.checks;

import sandstore.lessons.script.NamedCondition;

/**
 * Something in the way of a task.
 *
 * @param text one or two sentences
 * @param remedy the line that removes it; {@link #RETRY} in a dead end
 */
public record Obstacle(String text, String remedy) {
  public static final String RETRY = "retry";

  /** A mistake that the lesson names. */
  public static Obstacle deadEnd(String mistake) {
    return new Obstacle("In this run, " + NamedCondition.words(mistake) + ".", RETRY);
  }

  public boolean isDeadEnd() {
    return remedy.equals(RETRY);
  }

  /** In Markdown. */
  public String advice() {
    return text + " Type `" + remedy + "`" + (isDeadEnd() ? " to start this task again." : ".");
  }
}
