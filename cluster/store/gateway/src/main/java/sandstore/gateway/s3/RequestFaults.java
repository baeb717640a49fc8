// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import java.io.IOException;
import java.time.Duration;
import sandstore.gateway.http.TransferFaults;
import sandstore.proto.RequestServed;

/**
 * The injected faults that one request meets between its program and the server. By default there
 * are none.
 */
public interface RequestFaults extends TransferFaults {
  /**
   * Runs after the signature is checked, and before the store sees the request.
   *
   * @throws sandstore.gateway.protocol.S3Exception an injected error
   * @throws IOException if the request is lost
   */
  default void beforeRequest(String operation, String key) throws IOException {}

  /** How long the store may make no progress before the answer is 503. */
  default Duration timeout() {
    return S3Handler.TIMEOUT;
  }

  default boolean usesRetryCache() {
    return true;
  }

  /** Whether the injected error must be sent with status 200. */
  default boolean hidesError() {
    return false;
  }

  /** Adds the faults that the request has met. */
  default void describe(RequestServed.Builder event) {}
}
