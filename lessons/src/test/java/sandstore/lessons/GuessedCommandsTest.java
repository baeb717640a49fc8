// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.CommandCatalog;
import sandstore.lab.CommandSearch;

/** Guesses lead to commands by the words of their help. */
final class GuessedCommandsTest {
  private static final CommandSearch SEARCH = CommandCatalog.load().search();

  @ParameterizedTest
  @CsvSource({
    "write a.txt hello, put",
    "add node, member",
    "split, partition",
    "revive node2, start",
    "explain, why",
    "heartbeat, help heartbeat",
    "freezing, pause",
    "sigkill, kill",
    "datacentres, help site",
    "quiz me, drill",
    "stauts, status"
  })
  void aGuessFindsItsCommand(String guess, String wanted) {
    assertThat(SEARCH.suggestions(guess.replaceFirst(" .*", ""), guess)).contains(wanted);
  }

  @ParameterizedTest
  @ValueSource(strings = {"write", "pipe", "wife", "rest", "preset", "rn", "corupt", "recovr"})
  void aSimilarSpellingNeverSuggestsADestructiveCommand(String guess) {
    assertThat(SEARCH.suggestions(guess, guess))
        .doesNotContain("wipe", "reset", "rm", "corrupt", "recover");
  }

  @Test
  void aHugeWordGetsAShortRefusal() {
    String word = "a".repeat(2_000_000);
    assertThat(SEARCH.noSuchCommand(word, word).getMessage()).hasSizeLessThan(100);
  }

  @Test
  void aPhraseThatBeginsWithACommandFindsAnotherOne() {
    assertThat(SEARCH.otherMeanings("drop", "packets")).contains("lose");
    assertThat(SEARCH.otherMeanings("restore", "network")).contains("heal");
    assertThat(SEARCH.otherMeanings("kill", "leader")).isEmpty();
    assertThat(SEARCH.otherMeanings("cat", "format")).isEmpty();
  }
}
