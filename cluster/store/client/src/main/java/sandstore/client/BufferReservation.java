// SPDX-License-Identifier: Apache-2.0
package sandstore.client;

/** Lets a server limit the memory of all its transfers; see {@link ObjectClient#limitedBy}. */
public interface BufferReservation {
  /** Never waits. */
  BufferReservation UNLIMITED = bytes -> {};

  /**
   * Waits until a transfer may allocate this many bytes in total. An unchecked exception ends the
   * transfer before its commit, and reaches the caller of the operation.
   */
  void reserve(long bytes) throws InterruptedException;
}
