package sandstore.lessons.engine.input;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sandstore.lab.syntax.UsageException;

/**
 * The votes of a class on a question.
 *
 * @param byChoice votes by letter, in order; only choices with votes
 */
public record RaisedHands(Map<String, Integer> byChoice) {
  private static final int MOST = 10_000;
  private static final String EXAMPLE = "a 12 b 7; or the letter alone, for all";

  /** The words of an answer without copied punctuation: {@code b) }, {@code B.} */
  static List<String> words(List<String> typed) {
    return typed.stream()
        .map(word -> word.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", ""))
        .toList();
  }

  /**
   * Reads {@code a 12 b 7}; a letter alone counts as one vote.
   *
   * @throws UsageException if the words are something else, or there are no votes
   */
  static RaisedHands read(List<String> words) {
    Map<String, Integer> hands = new TreeMap<>();
    if (words.size() == 1) {
      hands.put(words.get(0), 1);
      return new RaisedHands(hands);
    }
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
    return new RaisedHands(hands);
  }

  /** The choice with most votes; the first of them if several have as many. */
  String mostVoted() {
    return Collections.max(byChoice.entrySet(), Map.Entry.comparingByValue()).getKey();
  }

  int all() {
    return byChoice.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** The votes for a choice: {@code 12 of 21}. */
  public String share(String choice) {
    return byChoice.getOrDefault(choice, 0) + " of " + all();
  }

  @Override
  public String toString() {
    return byChoice.entrySet().stream()
        .map(e -> e.getKey() + " " + e.getValue())
        .collect(Collectors.joining(", "));
  }
}
