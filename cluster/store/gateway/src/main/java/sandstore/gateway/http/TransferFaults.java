// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.http;

import java.io.IOException;

/**
 * Injected faults on the bytes of one {@link Exchange}. A method may wait; that does not count as
 * silence. After an exception, the connection must close without a further byte.
 */
public interface TransferFaults {
  TransferFaults NONE = new TransferFaults() {};

  /** Returns how many of the wanted bytes of either body may move now; at least 1. */
  default int beforeBytes(int wanted) throws IOException {
    return wanted;
  }

  /** Counts bytes of either body. */
  default void moved(int bytes) throws IOException {}

  /**
   * Runs before the headers of the answer. Only the first call waits.
   *
   * @param length of the answer's body; -1 if unknown
   */
  default void beforeAnswer(long length) throws IOException {}

  /** Whether a fault can delay or drop the answer. Then no part of it may leave early. */
  default boolean mayDisturbAnswer() {
    return false;
  }
}
