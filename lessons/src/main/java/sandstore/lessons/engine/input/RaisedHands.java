package sandstore.lessons.engine.input;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import sandstore.lab.syntax.UsageException;

/** Reads the votes that a teacher has counted in a class. Pure. */
final class RaisedHands {
  private static final int MOST = 10_000;
  private static final String EXAMPLE = "a 12 b 7; or the letter alone, for all";

  private RaisedHands() {}

  /** The words of an answer without copied punctuation: {@code b) }, {@code B.} */
  static List<String> words(List<String> typed) {
    return typed.stream()
        .map(word -> word.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", ""))
        .toList();
  }

  /**
   * Reads {@code a 12 b 7}; a letter alone counts as one vote. The result has only the letters with
   * votes.
   *
   * @throws UsageException if the words are something else, or there are no votes
   */
  static Map<String, Integer> read(List<String> words) {
    if (words.size() == 1) {
      return Map.of(words.get(0), 1);
    }
    Map<String, Integer> hands = new TreeMap<>();
    for (int i = 0; i < words.size(); i += 2) {
      String count = i + 1 < words.size() ? words.get(i + 1) : "";
      if (!count.matches("[0-9]{1,5}") || Integer.parseInt(count) > MOST) {
        throw new UsageException("type each letter with its number of votes", EXAMPLE);
      }
      hands.merge(words.get(i), Integer.parseInt(count), Integer::sum);
    }
    hands.values().removeIf(n -> n == 0);
    if (hands.isEmpty()) {
      throw new UsageException("there are no votes", EXAMPLE);
    }
    return hands;
  }
}
