package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import sandstore.proto.Claim;
import sandstore.proto.PeerStart;

final class PeerStartsTest {
  private final PeerStarts starts = new PeerStarts();

  private static Claim claim(long generation, long incarnation, long process, long metaVersion) {
    return Claim.newBuilder()
        .setGeneration(generation)
        .setIncarnation(incarnation)
        .setProcess(process)
        .setMetaVersion(metaVersion)
        .build();
  }

  private void hear(Claim claim, long metaVersion) {
    starts.record(
        PeerStart.newBuilder()
            .setNode("node2")
            .setClaim(claim)
            .setMetaVersion(metaVersion)
            .build());
  }

  @Test
  void aRepeatedStartOrAnOlderVoteIsRejected() {
    hear(claim(1, 2, 20, 3), 3);
    hear(claim(1, 2, 20, 3), 5);
    assertThat(starts.rejectionReason("node2", claim(1, 2, 21, 5))).contains("folder is older");
    assertThat(starts.rejectionReason("node2", claim(1, 3, 21, 4))).contains("term and vote");
  }

  @Test
  void aLogWithoutTheCommittedEntriesThatWereHeardIsRejected() {
    starts.record(
        PeerStart.newBuilder()
            .setNode("node2")
            .setClaim(claim(1, 2, 20, 3))
            .setDurableIndex(9)
            .build());
    Claim.Builder next = claim(1, 3, 21, 3).toBuilder();
    assertThat(starts.rejectionReason("node2", next.setLastIndex(8).build()))
        .contains("had stored 9");
    assertThat(starts.rejectionReason("node2", next.setLastIndex(9).build())).isNull();
  }

  @Test
  void theSameProcessTheNextStartAndTheNextGenerationAreAccepted() {
    hear(claim(1, 2, 20, 3), 5);
    assertThat(starts.rejectionReason("node2", claim(1, 2, 20, 3))).isNull();
    assertThat(starts.rejectionReason("node2", claim(1, 3, 21, 5))).isNull();
    assertThat(starts.rejectionReason("node2", claim(2, 1, 22, 1))).isNull();
  }

  @Test
  void theHeartbeatOfAnOlderFolderDoesNotReplaceTheRecord() {
    hear(claim(1, 5, 50, 9), 9);
    hear(claim(1, 2, 20, 3), 3);
    assertThat(starts.rejectionReason("node2", claim(1, 3, 30, 9))).contains("seen start 5");
  }
}
