package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.google.common.base.Splitter;
import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;
import sandstore.proto.ElectionClaims;

/**
 * A log is written as its entries: {@code 2} is a configuration of term 2, {@code 2a} an operation.
 */
final class LogHistoryTest {
  private static LogHistory log(String entries, long committed) {
    LogHistory history = LogHistory.EMPTY;
    for (String entry : Splitter.on(' ').split(entries)) {
      var checksum = entry.length() > 1 ? OptionalLong.of(entry.charAt(1)) : OptionalLong.empty();
      history = history.append(history.lastIndex() + 1, entry.charAt(0) - '0', checksum);
    }
    return history.commit(committed, history.termAt(committed));
  }

  private static void assertDiffer(LogHistory a, LogHistory b, String how) {
    assertThat(a.differenceFrom(b)).contains(how).isEqualTo(b.differenceFrom(a));
  }

  @Test
  void twoLeadersOfOneTermDifferAlsoWithTheSameIndexesAndNoCommit() {
    assertDiffer(log("1 1a 2 2m", 0), log("1 1a 2 2t", 0), "term 2 had two leaders");
  }

  @Test
  void committedEntriesOfDifferentTermsDiffer() {
    assertDiffer(
        log("1 1a 1m", 3), log("1 1a 2 2t", 3), "terms 1 and 2 have both committed an entry 3");
  }

  @Test
  void anUncommittedEndMayBeReplaced() {
    assertThat(log("1 1a 1m", 2).differenceFrom(log("1 1a 2 2t", 4))).isNull();
    assertThat(log("1 1a 3 3m", 2).differenceFrom(log("1 1a 2 2t 4", 5))).isNull();
  }

  @Test
  void aSnapshotKeepsTheHistoryOfItsSender() {
    LogHistory installed = log("1 1a 1x", 2).withSnapshot(5, 3, log("1 1a 2 2t 3 3u", 6));
    assertThat(installed).isEqualTo(log("1 1a 2 2t 3", 5));
  }

  @Test
  void aSnapshotOfAnUnknownHistoryDropsTheUncommittedEndAndLeavesAGap() {
    LogHistory installed = log("1 1a 1x", 2).withSnapshot(5, 2, LogHistory.EMPTY);
    assertThat(installed.termAt(3)).isZero();
    assertThat(
            installed.append(6, 2, OptionalLong.of('v')).differenceFrom(log("1 1a 2 2t 2u 2v", 6)))
        .isNull();
  }

  @Test
  void theEndThatAnAppendCarriesHasTheLastKnownOperation() {
    LogHistory end = log("1 1a 2 2t 3", 5).since(5);
    assertThat(end.terms()).hasSize(2);
    assertDiffer(log("1 1a 2 2m 3", 0), end, "term 2");
  }

  @Test
  void onlyTheNewestTermsAreKept() {
    LogHistory history = LogHistory.EMPTY;
    for (int i = 1; i <= LogHistory.MAX_TERMS + 1; i++) {
      history = history.append(i, i, OptionalLong.empty());
    }
    assertThat(history.termAt(1)).isZero();
    assertThat(history.termAt(2)).isEqualTo(2);
  }

  @Test
  void nodesOfOneHistoryNeverDifferWhateverTheyHaveMissed() {
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      List<Long> terms = new ArrayList<>(List.of(0L, 2L));
      for (int i = 0; i < 30; i++) {
        terms.add(terms.get(terms.size() - 1) + (random.nextInt(4) == 0 ? 2 : 0));
      }
      LogHistory a = follower(terms, random);
      LogHistory b = follower(terms, random);
      assertThat(a.differenceFrom(b)).as("seed %s", seed).isNull();
      for (int i = 1; i < terms.size(); i++) {
        assertThat(a.isCommittedAgainst(i, terms.get(i))).as("seed %s", seed).isFalse();
      }
    }
  }

  /** Follows a log with snapshots, and with entries of odd terms that are never committed. */
  private static LogHistory follower(List<Long> terms, Random random) {
    LogHistory history = LogHistory.EMPTY;
    int end = random.nextInt(terms.size());
    for (int i = 1; i <= end; i++) {
      long term = terms.get(i);
      if (random.nextInt(6) == 0) {
        i = Math.min(end, i + random.nextInt(5));
        history = history.withSnapshot(i, terms.get(i), LogHistory.EMPTY);
      } else {
        var checksum = term == terms.get(i - 1) ? OptionalLong.of(i) : OptionalLong.empty();
        history = history.upTo(i - 1).append(i, term, checksum);
        history = random.nextBoolean() ? history.commit(i, term) : history;
      }
      if (random.nextInt(4) == 0) {
        history = history.append(i + 1, terms.get(i) + 1, OptionalLong.empty());
      }
    }
    return history;
  }

  private static AppendEntriesRequest.Builder append(long term, long previous, long previousTerm) {
    return AppendEntriesRequest.newBuilder()
        .setGroupId("g")
        .setServerId("node2:1")
        .setPeerId("node1:1")
        .setTerm(term)
        .setPrevLogIndex(previous)
        .setPrevLogTerm(previousTerm)
        .setCommittedIndex(0);
  }

  private static EntryMeta entry(long term, char checksum) {
    return EntryMeta.newBuilder()
        .setTerm(term)
        .setType(EntryType.ENTRY_TYPE_DATA)
        .setChecksum(checksum)
        .build();
  }

  @Test
  void aLeaderMustNotReplaceCommittedEntries() {
    var request = append(2, 2, 1).addEntries(entry(2, 't')).build();
    assertThat(new RequestCheck(log("1 1a 1m", 3), () -> 1).difference(request))
        .isEqualTo("the leader of term 2 lacks a committed entry");
    assertThat(new RequestCheck(log("1 1a 1m", 2), () -> 1).difference(request)).isNull();
  }

  @Test
  void theEntriesOfADeposedLeaderProveNothing() {
    var request = append(1, 2, 1).addEntries(entry(1, 'x')).build();
    assertThat(new RequestCheck(log("1 1a 2 2t", 4), () -> 2).difference(request)).isNull();
  }

  @Test
  void anotherOperationWithTheSameTermAndIndexIsFound() {
    var check = new RequestCheck(log("1 2 2m", 0), () -> 2);
    assertThat(check.difference(append(2, 2, 2).addEntries(entry(2, 't')).build()))
        .contains("two leaders");
    assertThat(check.difference(append(2, 2, 2).addEntries(entry(2, 'm')).build())).isNull();
  }

  @Test
  void aSnapshotMustNotReplaceCommittedEntries() {
    var request =
        InstallSnapshotRequest.newBuilder()
            .setGroupId("g")
            .setServerId("node2:1")
            .setPeerId("node1:1")
            .setTerm(3)
            .setUri("uri")
            .setMeta(SnapshotMeta.newBuilder().setLastIncludedIndex(90).setLastIncludedTerm(1))
            .build();
    assertThat(new RequestCheck(log("1 1a 2 2m", 4), () -> 2).difference(request))
        .contains("lacks a committed entry");
    assertThat(new RequestCheck(log("1 1a 2 2m", 2), () -> 2).difference(request)).isNull();
  }

  @Test
  void aRequestCarriesTheHistoryOverTheWire() throws Exception {
    LogHistory history = log("1 1a 2 2t", 3);
    var probe = append(2, 4, 2).setData(ByteString.EMPTY).build();
    var received =
        AppendEntriesRequest.parseFrom(
            new HistoryField(() -> history, voter -> ElectionClaims.getDefaultInstance())
                .add(probe)
                .toByteArray());
    assertThat(HistoryField.of(received)).isEqualTo(history);
    assertThat(HistoryField.remove(received)).isEqualTo(probe);
    assertThat(HistoryField.of(probe)).isEqualTo(LogHistory.EMPTY);
  }
}
