package sandstore.lab.syntax;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Suggests corrections for a mistyped word. */
public final class SpellingSuggestion {
  private SpellingSuggestion() {}

  /** Up to three known words, best first. Each needs at most max(2, length / 3) edits. */
  public static List<String> to(String typed, Collection<String> known) {
    record Guess(String word, int distance) {}
    return known.stream()
        .filter(word -> typed.length() <= 2 * word.length() + 2) // a huge word would take long
        .map(word -> new Guess(word, distance(typed, word)))
        .filter(g -> g.distance() <= Math.max(2, g.word().length() / 3))
        .filter(g -> g.distance() < g.word().length())
        .sorted(Comparator.comparingInt(Guess::distance).thenComparing(Guess::word))
        .limit(3)
        .map(Guess::word)
        .toList();
  }

  /**
   * How many insertions, deletions, replacements and swaps of neighbours turn one word into the
   * other (Damerau 1964, each letter touched at most once).
   */
  public static int distance(String a, String b) {
    int[][] d = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        if (i == 0 || j == 0) {
          d[i][j] = i + j;
          continue;
        }
        int change = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
        int best = Math.min(d[i - 1][j - 1] + change, 1 + Math.min(d[i - 1][j], d[i][j - 1]));
        boolean swapped =
            i > 1
                && j > 1
                && a.charAt(i - 1) == b.charAt(j - 2)
                && a.charAt(i - 2) == b.charAt(j - 1);
        d[i][j] = swapped ? Math.min(best, d[i - 2][j - 2] + 1) : best;
      }
    }
    return d[a.length()][b.length()];
  }

  /**
   * Names the nearest known word, if there is one, and then all of them.
   *
   * @param plural what the known words are, such as {@code keys}
   */
  public static String hint(String typed, String plural, Collection<String> known) {
    return to(typed, known).stream()
            .findFirst()
            .map(near -> "did you mean " + near + "? ")
            .orElse("")
        + plural
        + " are "
        + String.join(", ", known);
  }
}
