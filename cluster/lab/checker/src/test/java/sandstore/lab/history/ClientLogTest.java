package sandstore.lab.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import sandstore.lab.history.Operation.Outcome;
import sandstore.lab.linearizability.CheckResult;
import sandstore.lab.linearizability.Checker;
import sandstore.lab.linearizability.Verdict;
import sandstore.proto.Event;

/** The operations that clients record become a history, which survives saving and reading. */
final class ClientLogTest {
  private final HistoryRecorder historyRecorder = new HistoryRecorder();

  /** A workload gives each of its contents a label. */
  private static HistoryValue content(String digits) {
    return HistoryValue.content(digits.repeat(32)).shownAs("content " + digits.repeat(4));
  }

  private void recordOperations() {
    ClientLog.ClientRecorder one = historyRecorder.clientLog().recorder("registers-1");
    ClientLog.ClientRecorder two = historyRecorder.clientLog().recorder("registers-2");
    ClientLog.RecordedCall write = one.invoke(OperationType.WRITE, "/a", content("aa"));
    ClientLog.RecordedCall read = two.invoke(OperationType.READ, "/a");
    write.ok();
    read.ok(HistoryValue.NIL);
    one.invoke(OperationType.WRITE, "/a", content("bb")).unknown();
    one.invoke(OperationType.CAS, "/a", HistoryValue.NIL, content("cc")).mismatch();
    two.invoke(OperationType.RENAME, "/b", HistoryValue.text("/c"))
        .completeAsRead(HistoryValue.NIL);
    two.invoke(OperationType.WRITE, "/b", HistoryValue.NIL).fail();
  }

  @Test
  void aClientGetsANewNameAfterAnUnknownOutcome() {
    recordOperations();
    List<Operation> all = historyRecorder.history().operations();
    assertThat(all.stream().map(o -> o.client() + " " + o.shown() + " " + o.outcome()))
        .containsExactly(
            "registers-1 write content aaaaaaaa OK",
            "registers-2 read nil OK",
            "registers-1 write content bbbbbbbb UNKNOWN",
            "registers-1.2 cas nil -> content cccccccc (no match) MISMATCH",
            "registers-2 read nil OK",
            "registers-2 remove NOT");
    assertThat(all.get(0).precedes(all.get(1))).isFalse();
    assertThat(all.get(0).precedes(all.get(2))).isTrue();
    assertThat(all.get(2).open()).isTrue();
    assertThat(all).extracting(Operation::number).containsExactly(1, 2, 3, 4, 5, 6);
  }

  @Test
  void aFullLogHasNoVerdictAndNoFalseViolation() throws InterruptedException {
    var small = new HistoryRecorder(10, 2);
    var writer = small.clientLog().recorder("writer");
    writer.invoke(OperationType.WRITE, "/a", HistoryValue.text("1")).ok();
    var read = small.clientLog().recorder("reader").invoke(OperationType.READ, "/a");
    writer.invoke(OperationType.WRITE, "/a", HistoryValue.text("2")).ok();
    read.ok(HistoryValue.text("2"));

    CheckResult result =
        Checker.withDefaultMemory().check(small.history(), HistoryValue.NIL, true, (k, n) -> {});
    assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(result.unknown()).singleElement().asString().contains("the history is full");
  }

  @Test
  void aReadOfAPutThatStillRunsIsLeftOut() {
    Event.Builder put = Event.newBuilder().setNanos(System.nanoTime());
    put.getOperationInvokedBuilder().setId(1).setKind("put").setPath("/a");
    historyRecorder.accept(put.build());
    var reader = historyRecorder.clientLog().recorder("reader");
    reader.invoke(OperationType.READ, "/a").ok(HistoryValue.NIL);
    reader.invoke(OperationType.READ, "/a").ok(content("aa"));

    assertThat(historyRecorder.history().operations())
        .extracting(Operation::shown)
        .containsExactly("read nil");
  }

  @Test
  void anEtagIsNotComparedWithTheHashThatAWorkloadWrote() throws InterruptedException {
    var writer = historyRecorder.clientLog().recorder("appends");
    writer.invoke(OperationType.WRITE, "/a", content("aa")).ok();
    succeed("manifest", 7, "");
    assertThat(verdict()).isEqualTo(Verdict.LINEARIZABLE);
    assertThat(historyRecorder.history().remarks()).singleElement().asString().contains("etag");

    succeed("get", 7, "bb".repeat(32));
    assertThat(verdict()).isEqualTo(Verdict.NOT_LINEARIZABLE);
  }

  @Test
  void anOldEtagOfTheLabsOwnAppendIsAViolation() throws InterruptedException {
    succeed("append", 7, "");
    succeed("append", 8, "");
    succeed("stat", 7, "");
    assertThat(verdict()).isEqualTo(Verdict.NOT_LINEARIZABLE);
  }

  @Test
  void anAppendWithoutAnAnswerOrAHashLeavesItsFileUnjudged() throws InterruptedException {
    succeed("put", 7, "aa".repeat(32));
    Event.Builder answer = invoke("append");
    answer.getOperationUnknownBuilder().setKind("append").setPath("/a");
    historyRecorder.accept(answer.build());
    succeed("get", 8, "bb".repeat(32));
    assertThat(verdict()).isNotEqualTo(Verdict.NOT_LINEARIZABLE);
    assertThat(historyRecorder.history().unjudgedPaths()).containsExactly("/a");
  }

  /** Starts an operation of the lab's client on /a. Returns the event for its answer. */
  private Event.Builder invoke(String kind) {
    Event.Builder call = Event.newBuilder().setNanos(System.nanoTime());
    call.getOperationInvokedBuilder().setKind(kind).setPath("/a");
    historyRecorder.accept(call.build());
    return Event.newBuilder().setNanos(System.nanoTime());
  }

  private void succeed(String kind, long etag, String sha256) {
    Event.Builder answer = invoke(kind);
    answer.getOperationOkBuilder().setKind(kind).setPath("/a").setEtag(etag).setValue(sha256);
    historyRecorder.accept(answer.build());
  }

  private Verdict verdict() throws InterruptedException {
    return Checker.withDefaultMemory()
        .check(historyRecorder.history(), HistoryValue.NIL, true, (k, n) -> {})
        .verdict();
  }

  @Test
  void filesGiveItBack() throws IOException {
    recordOperations();
    History history = historyRecorder.history();
    for (HistoryFormat format : List.of(HistoryFormat.JSON_LINES, HistoryFormat.EDN)) {
      StringBuilder file = new StringBuilder();
      if (format == HistoryFormat.EDN) {
        HistoryWriter.write(HistoryFormat.EDN, history, HistoryValue.NIL, file);
      } else {
        HistoryWriter.jsonLines(history, file);
      }
      SavedHistory back =
          SavedHistory.parse(file.toString(), "file", Optional.empty(), Optional.empty());
      assertThat(back.format()).isEqualTo(format);
      assertThat(back.start()).isEqualTo(HistoryValue.NIL);
      List<Operation> read = back.history().operations();
      assertThat(read)
          .extracting(Operation::outcome)
          .containsExactly(
              Outcome.OK, Outcome.OK, Outcome.UNKNOWN, Outcome.MISMATCH, Outcome.OK, Outcome.NOT);
      for (int i = 0; i < read.size(); i++) {
        Operation was = history.operations().get(i);
        assertThat(read.get(i).client()).isEqualTo(was.client());
        assertThat(read.get(i).type()).isEqualTo(was.type());
        assertThat(read.get(i).key()).isEqualTo(was.key());
        assertThat(read.get(i).arguments()).isEqualTo(was.arguments());
        assertThat(read.get(i).answer()).isEqualTo(was.answer());
      }
    }
  }
}
