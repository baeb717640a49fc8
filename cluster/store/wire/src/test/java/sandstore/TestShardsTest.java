// SPDX-License-Identifier: Apache-2.0
package sandstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TestShardsTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 6, 8})
  void eachCaseRunsOnceAndTheShardsAreEven(int shards) {
    List<String> cases =
        IntStream.rangeClosed(1, 20 * shards).mapToObj(n -> "[dynamic-test:#" + n + "]").toList();
    List<String> run = new ArrayList<>();
    for (int number = 1; number <= shards; number++) {
      String shard = number + "/" + shards;
      List<String> share = cases.stream().filter(id -> TestShards.contains(shard, id)).toList();
      assertThat(share).hasSizeBetween(16, 24);
      run.addAll(share);
    }
    assertThat(run).containsExactlyInAnyOrderElementsOf(cases);
  }
}
