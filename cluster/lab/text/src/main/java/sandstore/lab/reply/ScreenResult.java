// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.reply;

import java.util.List;

/**
 * What a result asks of the screen. The command builds it, and passes it in its {@link
 * Reply.Result}. Screens read these records, never the fields.
 */
public sealed interface ScreenResult {
  /**
   * {@code watch} asks for a live view.
   *
   * @param named whether the user has named the view
   * @param once whether one frame is printed instead
   * @param theme empty for the one that fits the terminal
   * @param sized whether the user has chosen the size of the printed frame
   */
  record OpenView(
      String view, boolean named, boolean once, boolean ascii, String theme, boolean sized)
      implements ScreenResult {}

  /** {@code as} asks for what this node believes; if it is empty, for what the lab observes. */
  record ShowBeliefs(String node) implements ScreenResult {}

  /**
   * {@code exercise} asks for a walk through the failure that is recorded in this file.
   *
   * @param command runs the learner's program; empty if it is unknown
   */
  record OpenWalk(String file, String command) implements ScreenResult {}

  /** {@code exercise} asks for the board of this puzzle, before its first move. */
  record OpenPuzzle(String name) implements ScreenResult {}

  /** {@code pwd} names the current folder of the store. */
  @ResultKind("pwd")
  record CurrentPath(String path) implements ScreenResult {}

  /**
   * {@code ls} lists a part of a folder.
   *
   * @param names without their folder; that of a folder ends in a slash
   * @param more whether further names follow
   */
  record ListedNames(List<String> names, boolean more) implements ScreenResult {}

  /** {@code clear} asks for an empty screen. */
  @ResultKind("clear")
  record ClearScreen() implements ScreenResult {}

  /** The next text of a lesson or a quiz; {@code onCard} if a card shows it, too. */
  record LessonProse(boolean onCard) implements ScreenResult {}

  /** Another text that the user reads from its first line. */
  record LongText() implements ScreenResult {}

  /** A result of a module that this one does not know, such as the course map. */
  non-sealed interface OfExtension extends ScreenResult {}

  /** A reply that is only printed. */
  record PrintOnly() implements ScreenResult {}

  /** What a reply asks of the screen. */
  static ScreenResult of(Reply reply) {
    return reply instanceof Reply.Result result ? result.screen() : new PrintOnly();
  }
}
