// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.reply;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A result that steers a screen. It travels as the fields of a {@link Reply.Result}, because the
 * screen may belong to another process or release. Screens read these records, never the fields.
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
      implements ScreenResult {
    public static final String KIND = "watch";

    /** The fields of the result, in a new map to which the caller may add. */
    public Map<String, Object> toFields() {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("view", view);
      fields.put("named", named);
      fields.put("once", once);
      fields.put("ascii", ascii);
      fields.put("theme", theme);
      fields.put("sized", sized);
      return fields;
    }
  }

  /** {@code as} asks for what this node believes; if it is empty, for what the lab observes. */
  record ShowBeliefs(String node) implements ScreenResult {}

  /** {@code exercise} asks for a walk through the failure that is recorded in this file. */
  record OpenWalk(String file) implements ScreenResult {}

  /** {@code exercise} asks for the board of this puzzle, before its first move. */
  record OpenPuzzle(String name) implements ScreenResult {}

  /** {@code pwd} names the current folder of the store. */
  record CurrentPath(String path) implements ScreenResult {}

  /**
   * {@code ls} lists a part of a folder.
   *
   * @param names without their folder; that of a folder ends in a slash
   * @param more whether further names follow
   */
  record ListedNames(List<String> names, boolean more) implements ScreenResult {}

  /** {@code clear} asks for an empty screen. */
  record ClearScreen() implements ScreenResult {}

  /** The next text of a lesson. */
  record LessonProse() implements ScreenResult {}

  /** Another text that the user reads from its first line. */
  record LongText() implements ScreenResult {}

  /** A result of a module that this one does not know, such as the course map. */
  non-sealed interface OfExtension extends ScreenResult {}

  /** A reply that is only printed. */
  record PrintOnly() implements ScreenResult {}

  /** What a reply asks of the screen. */
  static ScreenResult of(Reply reply) {
    if (!(reply instanceof Reply.Result result)) {
      return new PrintOnly();
    }
    Map<String, ?> fields = result.fields();
    return switch (result.kind()) {
      case OpenView.KIND ->
          new OpenView(
              text(fields, "view"),
              flag(fields, "named", true),
              flag(fields, "once", false),
              flag(fields, "ascii", false),
              text(fields, "theme"),
              flag(fields, "sized", true));
      case "as" -> new ShowBeliefs(text(fields, "node"));
      case "raft-walk" -> new OpenWalk(text(fields, "file"));
      case "raft-puzzle" ->
          fields.get("moves") instanceof List<?> moves && moves.isEmpty()
              ? new OpenPuzzle(text(fields, "name"))
              : new PrintOnly();
      case "pwd" -> new CurrentPath(text(fields, "path"));
      case "ls" -> new ListedNames(entryNames(fields), flag(fields, "more", false));
      case "clear" -> new ClearScreen();
      case "lesson" -> new LessonProse();
      case "lessons", "preview", "help", "why" -> new LongText();
      default -> new PrintOnly();
    };
  }

  private static List<String> entryNames(Map<?, ?> fields) {
    List<String> names = new ArrayList<>();
    if (fields.get("entries") instanceof List<?> entries) {
      for (Object entry : entries) {
        if (entry instanceof Map<?, ?> file && file.get("path") instanceof String path) {
          names.add(
              path.substring(path.lastIndexOf('/') + 1) + (flag(file, "folder", false) ? "/" : ""));
        }
      }
    }
    return names;
  }

  private static String text(Map<?, ?> fields, String name) {
    return fields.get(name) instanceof String text ? text : "";
  }

  /** An older lab sends fewer fields. */
  private static boolean flag(Map<?, ?> fields, String name, boolean ifAbsent) {
    return fields.get(name) instanceof Boolean flag ? flag : ifAbsent;
  }
}
