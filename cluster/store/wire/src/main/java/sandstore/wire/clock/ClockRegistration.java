// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.clock;

/** The registration of a listener, or of a source of timers. */
public interface ClockRegistration extends AutoCloseable {
  /** Ends the registration. A call that has begun may still finish. */
  @Override
  void close();
}
