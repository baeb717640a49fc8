// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import java.io.IOException;
import sandstore.gateway.http.Exchange;
import sandstore.lab.Lab;

/**
 * The page of {@code serve web}. It shares code with the live views, so the shell implements it.
 */
public interface WebPage extends AutoCloseable {
  /** What the key of a request allows. */
  enum Permission {
    NONE,
    LOOK,
    ACT
  }

  /** Found with {@link java.util.ServiceLoader}. */
  interface Factory {
    /** Begins to record the lab's cluster. */
    WebPage start(Lab lab);
  }

  /** Answers a request. The caller has checked its host and its origin. */
  void handle(Exchange exchange, Permission permission) throws IOException, InterruptedException;

  @Override
  void close();
}
