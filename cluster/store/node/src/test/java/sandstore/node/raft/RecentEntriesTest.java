// SPDX-License-Identifier: Apache-2.0
package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import sandstore.node.journal.RecordLog;

class RecentEntriesTest {
  private static final int SMALL = 100;
  private static final int LARGE = 100_000;

  private final RecentEntries recent = new RecentEntries();
  private long last;

  private void addBatch(int... sizes) {
    List<RecordLog.Entry> batch = new ArrayList<>();
    for (int size : sizes) {
      batch.add(new RecordLog.Entry(++last, 1, new byte[size]));
    }
    recent.add(batch);
  }

  private List<Long> cached() {
    return LongStream.rangeClosed(1, last).filter(i -> recent.get(i) != null).boxed().toList();
  }

  @Test
  void keepsALargeEntryOnlyAtTheEndOfTheLastTwoBatches() {
    addBatch(LARGE, SMALL, LARGE);
    assertThat(cached()).containsExactly(2L, 3L);
    addBatch(LARGE, LARGE);
    assertThat(cached()).containsExactly(2L, 3L, 5L);
    addBatch(SMALL);
    assertThat(cached()).containsExactly(2L, 5L, 6L);
    addBatch(SMALL);
    assertThat(cached()).containsExactly(2L, 6L, 7L);
  }

  @Test
  void keepsTheNewestSmallEntries() {
    for (int i = 0; i < 1_000; i++) {
      addBatch(SMALL);
    }
    assertThat(cached()).hasSize(256).endsWith(1_000L);
    recent.clear();
    assertThat(cached()).isEmpty();
  }
}
