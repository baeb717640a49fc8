// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sandstore.proto.ChunkRef;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.chunk.Redundancy;

final class ErasureCoderTest {
  /** Not a multiple of 8, and longer than a block of the coder. */
  private static final int FRAGMENT_BYTES = 4099;

  @Test
  void anyKFragmentsGiveAllFragmentsBackUpToSixPlusThree() {
    for (int k = 2; k <= 6; k++) {
      for (int m = 1; m <= 3; m++) {
        Redundancy code = new Redundancy(k, m);
        List<ByteBuffer> fragments = encoded(code, FRAGMENT_BYTES, m);
        choices(code).forEach(sources -> requireRestored(code, fragments, sources));
      }
    }
  }

  /** The factors do not depend on the length, so a few bytes show each loss of each code. */
  @Test
  void eachLossOfEachAllowedCodeCanBeSolved() {
    for (int k = 2; k <= Redundancy.MAX_DATA; k++) {
      Redundancy code = new Redundancy(k, Redundancy.MAX_PARITY);
      List<ByteBuffer> fragments = encoded(code, 17, k);
      choices(code).forEach(sources -> requireRestored(code, fragments, sources));
    }
  }

  @Test
  void theLargestCodeGivesLongFragmentsBack() {
    Redundancy code = new Redundancy(10, 4);
    for (int seed = 1; seed <= 20; seed++) {
      List<Integer> all = new ArrayList<>(ErasureCoder.range(1, 14));
      Random random = new Random(seed);
      Collections.shuffle(all, random);
      requireRestored(code, encoded(code, 1 + random.nextInt(40_000), seed), all.subList(0, 10));
    }
  }

  /** These values are on disks, so they must never change. */
  @Test
  void theParitiesAreThoseOfTheFormat() {
    List<ByteBuffer> data =
        Stream.of(0x01, 0x80, 0x80).map(b -> ByteBuffer.wrap(new byte[] {b.byteValue()})).toList();
    List<ByteBuffer> parities = Stream.generate(() -> ByteBuffer.allocate(1)).limit(3).toList();
    ErasureCoder.encoder(new Redundancy(3, 3)).compute(data, parities);
    // 2 * 0x80 is 0x1D, 4 * 0x80 is 0x3A, and 16 * 0x80 is 0xE8.
    assertThat(parities)
        .extracting(p -> p.get(0) & 0xFF)
        .containsExactly(0x01, 0x01 ^ 0x1D ^ 0x3A, 0x01 ^ 0x3A ^ 0xE8);
  }

  @Test
  void theChecksumsOfFragmentsShowAWrongOrMisplacedOne() {
    for (int k = 2; k <= Redundancy.MAX_DATA; k++) {
      byte[] bytes = new byte[k * 1000];
      new Random(k).nextBytes(bytes);
      int length = bytes.length - (k - 1);
      Arrays.fill(bytes, length, bytes.length, (byte) 0);
      ChunkRef chunk =
          ChunkRef.newBuilder()
              .setData(k)
              .setParity(1)
              .setLength(length)
              .setCrc32C(Crc32c.of(bytes, 0, length))
              .build();
      List<ByteBuffer> fragments = withParities(new Redundancy(k, 1), bytes);
      Map<Integer, Integer> right = new HashMap<>();
      ErasureCoder.range(1, k + 1).forEach(f -> right.put(f, Crc32c.of(fragments.get(f - 1))));
      assertThat(FragmentChecksums.fit(chunk, right)).isTrue();
      for (int fragment = 1; fragment <= k + 1; fragment++) {
        Map<Integer, Integer> known = new HashMap<>(right);
        known.merge(fragment, 1, (a, b) -> a ^ b);
        assertThat(FragmentChecksums.fit(chunk, known)).as("wrong %d of %d", fragment, k).isFalse();
        known.remove(fragment);
        assertThat(FragmentChecksums.fit(chunk, known))
            .as("without %d of %d", fragment, k)
            .isTrue();
        known.merge(fragment % (k + 1) + 1, 1, (a, b) -> a ^ b);
        assertThat(FragmentChecksums.fit(chunk, known)).isFalse();
      }
      Map<Integer, Integer> swapped = new HashMap<>(right);
      swapped.put(1, Crc32c.of(fragments.get(1)));
      swapped.put(2, Crc32c.of(fragments.get(0)));
      assertThat(FragmentChecksums.fit(chunk, swapped)).isFalse();
    }
  }

  @Test
  void theFirstChoicesLeaveOutEachPreferredFragmentOnce() {
    List<List<Integer>> choices = FragmentChoices.of(List.of(5, 1, 2, 3, 4), 3);
    assertThat(choices).hasSize(10).first().isEqualTo(List.of(5, 1, 2));
    assertThat(choices.subList(0, 4)).allSatisfy(choice -> assertThat(choice).doesNotContain(4));
  }

  private static List<List<Integer>> choices(Redundancy code) {
    return FragmentChoices.of(ErasureCoder.range(1, code.nodes(0)), code.data());
  }

  private static List<ByteBuffer> encoded(Redundancy code, int fragmentBytes, long seed) {
    byte[] bytes = new byte[code.data() * fragmentBytes];
    new Random(seed).nextBytes(bytes);
    return withParities(code, bytes);
  }

  private static List<ByteBuffer> withParities(Redundancy code, byte[] bytes) {
    int length = bytes.length / code.data();
    List<ByteBuffer> all =
        IntStream.range(0, code.nodes(0))
            .mapToObj(i ->
                i < code.data()
                    ? ByteBuffer.wrap(bytes, i * length, length)
                    : ByteBuffer.allocate(length))
            .toList();
    ErasureCoder.encoder(code)
        .compute(all.subList(0, code.data()), all.subList(code.data(), all.size()));
    return all;
  }

  private static void requireRestored(
      Redundancy code, List<ByteBuffer> fragments, List<Integer> sources) {
    List<ByteBuffer> restored =
        fragments.stream().map(f -> ByteBuffer.allocate(f.remaining())).toList();
    new ErasureCoder(code, sources, ErasureCoder.range(1, fragments.size()))
        .compute(sources.stream().map(f -> fragments.get(f - 1)).toList(), restored);
    assertThat(restored).as("%s from %s", code, sources).isEqualTo(fragments);
  }
}
