package sandstore.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;

class LocalReplicaTest {
  @ParameterizedTest(name = "from {0}, chunk {1} of {2} MiB: {3}")
  @CsvSource({
    "client, 0, 8, true",
    "client, 7, 8, true",
    "client, 8, 8, false",
    "client, 0, 64, true",
    "client, 4000, 64, false",
    "node1, 0, 8, false"
  })
  void onlyTheHeadCachesAndOnlyTheBeginningOfAFile(
      String sender, int index, long mebibytes, boolean cached) {
    ChunkKey key = new ChunkKey("0123456789abcdef", index, 0);

    assertThat(LocalReplica.isWorthCaching(new NodeId(sender), key, mebibytes << 20))
        .isEqualTo(cached);
  }
}
