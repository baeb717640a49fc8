// SPDX-License-Identifier: Apache-2.0
package sandstore;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/** For tests that need another program. A green CI run must not hide that one was missing. */
public final class RequiredTool {
  private RequiredTool() {}

  /**
   * Skips the test if the program is missing, and says so. In CI it fails the test instead.
   *
   * @param problem says what is missing
   */
  public static void check(boolean present, String problem) {
    if (present) {
      return;
    }
    if (!System.getenv().getOrDefault("CI", "").isEmpty()) {
      Assertions.fail(problem);
    }
    System.out.println("skipped: " + problem);
    Assumptions.abort(problem);
  }
}
