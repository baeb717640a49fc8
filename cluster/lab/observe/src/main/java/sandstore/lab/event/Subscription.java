// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.event;

/** The handle of a listener. */
public interface Subscription extends AutoCloseable {
  /** Removes the listener. A second call does nothing. */
  @Override
  void close();
}
