// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sandstore.lab.output.ContentPolicy;

/**
 * The contents that stay in the recordings of a submission. Grading evaluates the lesson's
 * conditions again. So besides typed texts, a content stays if it has only words that these
 * conditions quote: they are the lesson's, however the learner has stored them. For the same
 * reason, a checksum stays if the lesson has that number, and a hash if the lesson quotes its
 * start.
 */
record GradedContents(Set<String> quotedWords, Set<String> numbers) implements ContentPolicy {
  private static final Pattern LITERAL = Pattern.compile("(?<![\\p{L}\\d])'[^'\\n]*'");
  private static final Pattern NUMBER = Pattern.compile("\\d+");
  private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

  /** The lab shows at least so many digits of a hash. */
  private static final int SHORTEST_HASH = 6;

  private static final Pattern WORD = Pattern.compile("[^\\s,|']+");

  static GradedContents of(String lessonSource) {
    return new GradedContents(
        LITERAL
            .matcher(lessonSource)
            .results()
            .flatMap(literal -> words(literal.group()).stream())
            .collect(Collectors.toUnmodifiableSet()),
        NUMBER
            .matcher(lessonSource)
            .results()
            .map(MatchResult::group)
            .collect(Collectors.toUnmodifiableSet()));
  }

  @Override
  public boolean allows(String content, boolean typed) {
    List<String> words = words(content);
    return typed || (!words.isEmpty() && quotedWords.containsAll(words));
  }

  @Override
  public boolean allowsChecksum(int checksum) {
    return numbers.contains(Long.toString(Math.abs((long) checksum)))
        || numbers.contains(Integer.toUnsignedString(checksum));
  }

  @Override
  public boolean allowsHash(String sha256) {
    return HASH.matcher(sha256).matches()
        && IntStream.rangeClosed(SHORTEST_HASH, sha256.length())
            .anyMatch(digits -> quotedWords.contains(sha256.substring(0, digits)));
  }

  private static List<String> words(String text) {
    return WORD.matcher(text).results().map(MatchResult::group).toList();
  }
}
