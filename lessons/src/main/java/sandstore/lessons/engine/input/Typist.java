// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.input;

import sandstore.lab.reply.CommandResult;
import sandstore.lessons.script.TypedLine;

/** Types a line of a lesson, and returns how it ended. */
public interface Typist {
  /** Returns when the line has ended, and throws if it was interrupted. */
  CommandResult type(TypedLine line) throws InterruptedException;
}
