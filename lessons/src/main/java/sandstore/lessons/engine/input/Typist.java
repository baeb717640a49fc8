// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.input;

import sandstore.lab.reply.CommandResult;
import sandstore.lessons.script.TypedLine;

/** Types a line of a lesson, and returns how it ended. */
public interface Typist {
  /**
   * @throws InterruptedException if the line was interrupted
   */
  CommandResult type(TypedLine line) throws InterruptedException;
}
