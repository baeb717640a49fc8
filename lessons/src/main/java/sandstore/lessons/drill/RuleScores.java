// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.drill;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.process.EditableFile;
import sandstore.lab.process.LabHome;
import sandstore.wire.file.HomeFile;

/**
 * The learner's score for each rule. It is a text file in the home, with lines such as {@code
 * older-log 3 of 4}.
 */
record RuleScores(Path home) {
  private static final EditableFile FILE =
      new EditableFile(new HomeFile("drill.txt"), RuleScores::areScores, LabHome::replace);
  private static final Pattern LINE =
      Pattern.compile("([a-z-]+)\\s+([0-9]{1,9})\\s+of\\s+([0-9]{1,9})");

  /** The numbers of right answers and of all answers. */
  record Score(int right, int asked) {
    Score plus(Score other) {
      return new Score(right + other.right, asked + other.asked);
    }

    @Override
    public String toString() {
      return right + " of " + asked;
    }
  }

  /** The scores by the id of the rule. Other lines are skipped. */
  SortedMap<String, Score> read() throws IOException {
    SortedMap<String, Score> scores = new TreeMap<>();
    for (String text : FILE.read(home)) {
      Matcher line = matcher(text);
      if (line.matches()) {
        scores.put(
            line.group(1),
            new Score(Integer.parseInt(line.group(2)), Integer.parseInt(line.group(3))));
      }
    }
    return scores;
  }

  /** Counts an answer, and returns the new score of its rule. */
  Score count(String rule, boolean right) throws IOException {
    SortedMap<String, Score> scores = read();
    Score score = scores.merge(rule, new Score(right ? 1 : 0, 1), Score::plus);
    FILE.write(
        home,
        scores.entrySet().stream().map(line -> line.getKey() + " " + line.getValue()).toList());
    return score;
  }

  private static boolean areScores(List<String> lines) {
    return 2 * lines.stream().filter(line -> matcher(line).matches()).count()
        > lines.stream().filter(line -> !line.isBlank()).count();
  }

  private static Matcher matcher(String line) {
    return LINE.matcher(line.strip().toLowerCase(Locale.ROOT));
  }
}
