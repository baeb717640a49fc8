// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EmptyFolderWaitTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "INIT | its folder is empty; it waits for init, or for a leader",
        "LEADER | its folder is empty; it waits for a leader that admits it",
        "OPERATOR | its folder is empty: its old folder has the only copy of 1 chunk; put it back",
        "OTHER | it starts",
        "OTHER | ''"
      })
  void theSentencesOfReleasedNodesAreUnderstood(EmptyFolderWait wait, String sentence) {
    assertThat(EmptyFolderWait.of(sentence)).isEqualTo(wait);
  }
}
