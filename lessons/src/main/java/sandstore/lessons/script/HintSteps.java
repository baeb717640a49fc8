// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the hints of a block: a list with numbers, or else with bullets or letters. Pure. */
final class HintSteps {
  private static final Pattern NUMBER =
      Pattern.compile("(?i) *(?:hint )?\\(?([0-9]{1,9})(?:\\.?\\) *|\\.(?![0-9]) *|: +)(.*)");
  private static final Pattern BULLET =
      Pattern.compile(" *([-*+\u2022\u2013]|\\(?[a-zA-Z][.)]) +(.*)");

  private HintSteps() {}

  /**
   * @param firstLine of the text in the file, from 1
   */
  static List<String> read(List<String> lines, int firstLine, Slips slips) {
    boolean numbered = lines.stream().anyMatch(NUMBER.asMatchPredicate());
    List<String> steps = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      Matcher item = (numbered ? NUMBER : BULLET).matcher(line);
      boolean indented = line.startsWith(" ");
      // An indented line may continue a hint with a number: "   5. It has no majority."
      if (item.matches()
          && (!numbered || !indented || Integer.parseInt(item.group(1)) == steps.size() + 1)) {
        steps.add(item.group(2));
      } else if (!line.isBlank() && steps.isEmpty()) {
        slips.add(
            firstLine + i, "learners never see this line; begin each hint with a number: 1. ..");
      } else if (!line.isBlank()) {
        if (item.matches() || (!indented && BULLET.matcher(line).matches())) {
          slips.add(
              firstLine + i,
              "this line continues the hint above it; a new hint begins with "
                  + (steps.size() + 1)
                  + ".");
        }
        steps.set(steps.size() - 1, steps.getLast() + " " + line.strip());
      }
    }
    return List.copyOf(steps);
  }
}
