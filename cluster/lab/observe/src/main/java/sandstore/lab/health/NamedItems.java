// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.health;

import java.util.List;
import sandstore.lab.reply.Style;
import sandstore.wire.text.English;

/** Names a few of many things, and says how many it leaves out. */
final class NamedItems {
  private NamedItems() {}

  /** Returns {@code a and b}, or {@code a, b and 7 more}. There must be at least one name. */
  static String of(List<String> names, long total) {
    return Style.sanitize(
        total <= names.size()
            ? English.and(names)
            : String.join(", ", names) + English.andMore(total - names.size()));
  }
}
