// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * What makes a lesson a puzzle: hidden lines prepare the cluster, and one task states the goal.
 * Pure.
 *
 * @param setup the lines of the {@code lab} blocks before the screen
 * @param seed 0 for the text as it is written, or 1 to {@link #MAX_SEED}
 */
public record Puzzle(List<TypedLine> setup, int seed) {
  public static final int MAX_SEED = 99;

  private static final Pattern WORD = Pattern.compile("[A-Za-z0-9]+");

  /** Whether each group has two or more words, and no word appears twice. */
  static boolean canShuffle(List<String> groups) {
    List<String> all = words(String.join(" ", groups));
    return groups.stream().allMatch(group -> words(group).size() > 1)
        && all.stream().allMatch(WORD.asMatchPredicate())
        && Set.copyOf(all).size() == all.size();
  }

  /** Returns a function that exchanges the words of each group, in the same way in each line. */
  static UnaryOperator<String> shuffle(List<String> groups, int seed) {
    if (seed == 0) {
      return UnaryOperator.identity();
    }
    Map<String, String> replacements = new HashMap<>();
    for (String group : groups) {
      List<String> words = words(group);
      // A hash gives the same order in each version of Java, so a teacher grades what the learner
      // saw.
      List<String> shuffled =
          words.stream().sorted(Comparator.comparing(word -> hash(word, seed))).toList();
      IntStream.range(0, words.size())
          .forEach(i -> replacements.put(words.get(i), shuffled.get(i)));
    }
    return line ->
        WORD.matcher(line)
            .replaceAll(word -> replacements.getOrDefault(word.group(), word.group()));
  }

  /** The edition under which work with this seed is saved. */
  static String edition(String asWritten, int seed) {
    return seed == 0 ? asWritten : hash(asWritten, seed);
  }

  private static String hash(String text, int seed) {
    return Hashing.sha256().hashString(text + " " + seed, UTF_8).toString();
  }

  private static List<String> words(String group) {
    return Splitter.on(' ').omitEmptyStrings().splitToList(group);
  }
}
