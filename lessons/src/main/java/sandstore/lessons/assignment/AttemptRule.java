// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.util.Locale;

/** Which file counts if a student has handed in several. */
enum AttemptRule {
  /** The one with the most points, after the late penalty. */
  BEST,
  LAST,
  FIRST;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
