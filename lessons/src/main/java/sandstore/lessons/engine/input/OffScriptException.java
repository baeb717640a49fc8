// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.input;

/** A lesson that was played without a learner did not go as it says. */
public final class OffScriptException extends Exception {
  /** The message says what happened instead. */
  public OffScriptException(String message) {
    super(message);
  }
}
