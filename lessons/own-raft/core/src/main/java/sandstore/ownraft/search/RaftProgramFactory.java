// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.io.IOException;
import sandstore.ownraft.contract.RaftProgram;

/** Starts a learner's program. */
@FunctionalInterface
public interface RaftProgramFactory {
  /** Returns an instance that has computed no step yet. The caller closes it. */
  RaftProgram start() throws IOException;
}
