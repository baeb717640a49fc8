// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * The refusals of the state machine that the lab treats specially. They have no codes of their own,
 * and cannot get any: the state machine stores and hashes its refusals, so their codes and texts
 * never change. Only the lab can reword them.
 */
enum StoreRefusal {
  MISSING_FOLDER("\\(mkdir -p .* makes it\\)$", "$0"),
  FULL_FOLDER("folder .* is full: it has [0-9]+ entries$", "$0"),
  ROOT_REMOVAL("^the root folder stays$", "the root folder cannot be removed"),
  ROOT_RENAME("the root folder keeps its name$", "the root folder cannot be renamed"),
  REMOVED_PATH("^there is no (/.*) any more$", "$1 does not exist"),
  REMOVED_NODES("(the copies of .*) are gone with their nodes", "$1 were on removed nodes"),
  EXISTING_FILE("^(/.*) has etag ([0-9]+), not 0$", "$1 already exists, with etag $2"),
  OTHER("^", "");

  private final Pattern pattern;
  private final String replacement;

  StoreRefusal(String pattern, String replacement) {
    this.pattern = Pattern.compile(pattern);
    this.replacement = replacement;
  }

  static StoreRefusal of(String message) {
    return Arrays.stream(values())
        .filter(kind -> kind.pattern.matcher(message).find())
        .findFirst()
        .orElseThrow();
  }

  /** Returns the message as the lab prints it. */
  String reword(String message) {
    return pattern.matcher(message).replaceFirst(replacement);
  }
}
