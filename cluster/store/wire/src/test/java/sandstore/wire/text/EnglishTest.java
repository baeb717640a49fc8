// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class EnglishTest {
  @Test
  void onlyOneIsSingular() {
    assertThat(English.count(0, "copy")).isEqualTo("0 copies");
    assertThat(English.count(1, "copy")).isEqualTo("1 copy");
    assertThat(English.count(2, "key")).isEqualTo("2 keys");
    assertThat(English.count(2, "chunk is", "chunks are")).isEqualTo("2 chunks are");
  }

  @Test
  void theLastItemFollowsTheConjunction() {
    assertThat(English.and(List.of())).isEmpty();
    assertThat(English.and(List.of("a"))).isEqualTo("a");
    assertThat(English.or(List.of("a", "b"))).isEqualTo("a or b");
    assertThat(English.and(List.of(1, 2, 3))).isEqualTo("1, 2 and 3");
  }

  @Test
  void aWholeListHasNoMore() {
    assertThat(English.andMore(0)).isEmpty();
    assertThat(English.andMore(7)).isEqualTo(" and 7 more");
  }
}
