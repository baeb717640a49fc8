// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives Awaitility one default timeout, whichever test class runs first. JUnit finds this extension
 * in each module that depends on the tests of {@code wire}.
 */
public final class AwaitTimeout implements BeforeAllCallback {
  /** Long enough for a cold start on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** Sets the timeout for this JVM. */
  public static void install() {
    Awaitility.setDefaultTimeout(TIMEOUT);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    install();
  }
}
