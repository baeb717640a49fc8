// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GradedContentsTest {
  private final GradedContents graded =
      GradedContents.of(
          """
          The client's secret isn't graded.
          check read: event.shown == 'tea 2' && ['-book', 'pen'].all(item, true)
          check stored: event.crc32c in [421558866, -127631034]
          check same: event.value.startsWith('2cf24dba') || event.value.startsWith('48')
          """);

  @Test
  void aChecksumStaysOnlyIfTheChecksNameIt() {
    assertThat(List.of(421558866, -127631034)).allMatch(graded::allowsChecksum);
    assertThat(List.of(42155886, Integer.MIN_VALUE)).noneMatch(graded::allowsChecksum);
  }

  @Test
  void aHashStaysOnlyIfTheChecksQuoteItsStart() {
    assertThat(graded.allowsHash(Hashing.sha256().hashString("hello", UTF_8).toString())).isTrue();
    assertThat(graded.allowsHash(Hashing.sha256().hashString("world", UTF_8).toString())).isFalse();
  }

  @Test
  void aContentOfUnknownOriginStaysOnlyIfTheChecksQuoteAllItsWords() {
    assertThat(List.of("tea 2", "pen,-book", "pen|tea")).allMatch(c -> graded.allows(c, false));
    assertThat(List.of("secret", "pen 4711", "22", ",")).noneMatch(c -> graded.allows(c, false));
    assertThat(graded.allows("4711", true)).isTrue();
  }
}
