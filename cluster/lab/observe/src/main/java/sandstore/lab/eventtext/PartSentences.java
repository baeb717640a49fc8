// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.eventtext;

import java.util.List;
import java.util.stream.Stream;
import sandstore.lab.reply.Style;
import sandstore.proto.AdminState;
import sandstore.proto.PartChanged;

/**
 * Words about a learner's parts. Their texts come from a program, so they are shown as its claims.
 * Pure.
 */
public final class PartSentences {
  private PartSentences() {}

  /**
   * Such as {@code (decided by ring.py: "next on the ring")}, after a blank; empty for a built-in
   * rule.
   */
  static String claim(String claim) {
    return claim.isEmpty() ? "" : " (decided by " + Style.sanitize(claim) + ")";
  }

  /** What has changed. */
  public static String of(PartChanged change) {
    String program = Style.sanitize(change.getProgram());
    String part = Style.sanitize(change.getPart());
    return switch (change.getState()) {
      case IN_USE -> program + " decides the " + part;
      case RELOADED -> "the new version of " + program + " decides the " + part;
      case FAILED ->
          program
              + " has failed, so the built-in rule decides the "
              + part
              + ": "
              + String.join("; ", causes(change));
      case OFF, UNRECOGNIZED -> "the built-in rule decides the " + part + " again";
    };
  }

  /** What a failed program did, and its own error. */
  public static List<String> causes(PartChanged change) {
    return Stream.concat(Stream.of(change.getProblem()), change.getErrorList().stream())
        .map(Style::sanitize)
        .toList();
  }

  /** Such as {@code placement by ring.py}, for each part that decides now. */
  public static List<String> inUse(AdminState state) {
    return state.getPartsList().stream()
        .filter(part -> part.getState() != PartChanged.State.FAILED)
        .map(part -> Style.sanitize(part.getPart() + " by " + part.getProgram()))
        .toList();
  }
}
