package sandstore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.proto.CommitFile;
import sandstore.proto.Failure;
import sandstore.proto.Operation;
import sandstore.proto.Policy;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.GoldenFile;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;

/** The client against nodes that answer as the test has written down. */
@Tag("slow")
class StoreClientTest {
  private static final Call PATIENT = call(20_000);

  private final ScriptedNodes nodes = new ScriptedNodes();
  private final RecordingListener history = new RecordingListener();
  private final StoreClient store = new StoreClient("test", nodes.channels(), nodes::ids, history);

  /** The first call of a busy JVM can outlast one attempt, and would then go to another node. */
  @BeforeAll
  static void loadTheClassesOfACall() throws Exception {
    try (ScriptedNodes first = new ScriptedNodes();
        StoreClient client =
            new StoreClient("test", first.channels(), first::ids, new RecordingListener())) {
      List.of(1, 2, 3).forEach(node -> first.script(node, "ok"));
      client.makeFolder("/a", false, PATIENT);
    }
  }

  @AfterEach
  void close() {
    store.close();
    nodes.close();
  }

  @Test
  @DisplayName("a redirect is followed, and remembered")
  void redirect() throws Exception {
    nodes.script(1, "NOT_LEADER node3");
    nodes.script(3, "ok", "ok");
    store.makeFolder("/a", false, PATIENT);
    store.makeFolder("/b", false, PATIENT);
    GoldenFile.verify("requests/redirect", nodes.trace());
  }

  @Test
  @DisplayName("an empty file is one request: nothing is asked before")
  void emptyFile() throws Exception {
    nodes.script(1, "ok");
    store.put(InputStream.nullInputStream(), 0, "/e", 0L, PATIENT, Progress.NONE);
    GoldenFile.verify("requests/empty-file", nodes.trace());
  }

  @Test
  @DisplayName("a source that has bytes after all is refused before anything is asked")
  void notEmptyAfterAll() {
    InputStream source = new ByteArrayInputStream(new byte[] {1});
    assertThat(failure(() -> store.put(source, 0, "/e", null, PATIENT, Progress.NONE)))
        .isInstanceOf(DefiniteFailure.class)
        .hasMessageContaining("the file was not written");
    assertThat(nodes.trace()).isEmpty();
  }

  @Test
  @DisplayName("after an unknown attempt the same ids are sent again (exactly once)")
  void theSameIdsAreSentAgain() throws Exception {
    nodes.script(1, "LEADER_STEPPED_DOWN?");
    nodes.script(2, "NOT_LEADER node3");
    nodes.script(3, "ok");
    store.makeFolder("/a", false, PATIENT);
    GoldenFile.verify("requests/the-same-ids-are-sent-again", nodes.trace());
  }

  @Test
  @DisplayName("refusals after an unknown attempt do not settle it (three outcomes)")
  void refusalsDoNotSettleAnUnknownAttempt() {
    nodes.script(1, "LEADER_STEPPED_DOWN?");
    assertThat(failure(() -> store.makeFolder("/a", false, call(3_000))))
        .isInstanceOf(UnknownOutcome.class)
        .hasMessageContaining("may have happened");
    assertThat(nodes.trace()).contains("node2 /a 1/1 below 1: NO_LEADER");
    assertThat(history.lines).containsExactly("1 makeFolder /a", "1 failed TIMEOUT unknown");
  }

  @Test
  @DisplayName("what the state machine answered settles it, even if it is a failure")
  void settledByResult() {
    nodes.script(1, "LEADER_STEPPED_DOWN?");
    nodes.script(2, "result ALREADY_EXISTS");
    assertThat(failure(() -> store.makeFolder("/a", false, PATIENT)))
        .isInstanceOf(DefiniteFailure.class)
        .extracting(StoreException::code)
        .isEqualTo(Failure.Code.ALREADY_EXISTS);
  }

  @Test
  @DisplayName("a request that was swallowed is unknown: it may have arrived")
  void silence() throws Exception {
    nodes.script(1, "ok", "silence");
    store.makeFolder("/a", false, PATIENT);
    assertThat(failure(() -> store.makeFolder("/b", false, call(1_500))))
        .isInstanceOf(UnknownOutcome.class);
  }

  @Test
  @DisplayName("a request that found no connection was never sent: definite")
  void neverSent() throws Exception {
    nodes.script(1, "ok");
    store.makeFolder("/a", false, PATIENT);
    nodes.onlyUnreachableNode();
    assertThat(failure(() -> store.makeFolder("/b", false, call(500))))
        .isInstanceOf(DefiniteFailure.class)
        .hasMessageContaining("nothing was changed");
    assertThat(store.openQuestions()).isEmpty();
  }

  @Test
  void eachFailureNamesItsFileOnce() {
    nodes.onlyUnreachableNode();
    Call brief = call(20);
    var nowhere = OutputStream.nullOutputStream();
    List<ThrowingCallable> operations =
        List.of(
            () -> store.get("/pear", nowhere, Optional.empty(), brief, Progress.NONE),
            () -> store.put(InputStream.nullInputStream(), 0, "/pear", null, brief, Progress.NONE),
            () -> store.append(InputStream.nullInputStream(), "/pear", brief, Progress.NONE),
            () -> store.stat("/pear", brief),
            () -> store.list("/pear", "", 0, brief),
            () -> store.remove("/pear", false, brief),
            () -> store.rename("/pear", "/b", false, brief),
            () -> store.versions().copy("/a", "/pear", null, brief),
            () -> store.versions().list("/pear", "", brief),
            () -> store.versions().owners("/pear", brief),
            () -> store.versions().manifest("/pear", 1, brief),
            () -> store.policies().usage("/pear", brief));
    for (ThrowingCallable operation : operations) {
      assertThatThrownBy(operation)
          .isInstanceOf(DefiniteFailure.class)
          .message()
          .containsOnlyOnce("/pear");
    }
  }

  @Test
  void aLongerPathDoesNotCountAsTheName() {
    var lost = new DefiniteFailure(Failure.Code.DATA_LOSS, "/pear1 is lost", new IOException());
    assertThat(OperationRecorder.naming("/pear1", lost)).isSameAs(lost);
    assertThat(OperationRecorder.naming("/pear", lost))
        .hasMessage("/pear: /pear1 is lost")
        .hasCauseInstanceOf(IOException.class);
  }

  @Test
  @DisplayName("an expired session is replaced when nothing can have happened under it")
  void expired() throws Exception {
    nodes.script(1, "result SESSION_EXPIRED", "ok");
    store.makeFolder("/a", false, PATIENT);
    GoldenFile.verify("requests/expired", nodes.trace());
  }

  @Test
  @DisplayName("an expired session after an unknown attempt leaves it unknown")
  void anExpiredSessionLeavesItUnknown() {
    nodes.script(1, "LEADER_STEPPED_DOWN?");
    nodes.script(2, "result SESSION_EXPIRED");
    assertThat(failure(() -> store.makeFolder("/a", false, PATIENT)))
        .isInstanceOf(UnknownOutcome.class)
        .extracting(StoreException::code)
        .isEqualTo(Failure.Code.SESSION_EXPIRED);
  }

  @Test
  @DisplayName("an unknown outcome can be settled later under the ids that it had")
  void settle() throws Exception {
    nodes.script(1, "silence");
    failure(() -> store.makeFolder("/a", false, call(1_500)));
    nodes.script(1, "ok", "ok");
    nodes.script(2, "ok", "ok");
    nodes.script(3, "ok", "ok");
    StoreClient.OpenQuestion question = store.openQuestions().get(0);
    assertThat(store.settle(question, PATIENT).getFile().getPath()).isEqualTo("/a");
    assertThat(store.openQuestions()).isEmpty();
    assertThat(history.lines).contains("2 settle /a", "2 ok at 0");
    store.makeFolder("/b", false, PATIENT);
    GoldenFile.verify("requests/settle", nodes.trace().replaceAll("node\\d", "nodeX"));
  }

  private void putInline(Call call) throws InterruptedException {
    store.putRepeatable(
        () -> new ByteArrayInputStream(new byte[1]),
        1,
        "/f",
        null,
        Policy.getDefaultInstance(),
        call.withInline(),
        Progress.NONE);
  }

  /** These nodes answer no read, so an upload fails at its first step, with UNSUPPORTED. */
  @ParameterizedTest
  @CsvSource({
    "BAD_REQUEST wrong, BAD_REQUEST",
    "BAD_REQUEST declined, UNSUPPORTED",
    "BAD_REQUEST, UNSUPPORTED"
  })
  void onlyADeclinedInlinePutIsFollowedByAnUpload(String answer, Failure.Code reported) {
    nodes.script(1, "result " + answer);

    assertThat(failure(() -> putInline(PATIENT)).code()).isEqualTo(reported);
  }

  @ParameterizedTest
  @CsvSource({"BAD_REQUEST wrong, BAD_REQUEST", "BAD_REQUEST declined, INSUFFICIENT_REPLICAS"})
  void settleReportsAWrongInlinePutAsABadRequest(String answer, Failure.Code reported) {
    var commit = CommitFile.newBuilder().setPath("/f").setData(ByteString.copyFromUtf8("x"));
    var sent = Operation.newBuilder().setSession(1).setSequence(1).setCommitFile(commit).build();
    nodes.script(1, "result " + answer);

    assertThat(failure(() -> store.settle(new StoreClient.OpenQuestion(sent, ""), PATIENT)).code())
        .isEqualTo(reported);
  }

  @Test
  @DisplayName("with --at only that node is asked, once")
  void at() throws Exception {
    Call atNode2 = new Call(Optional.of(NodeId.of(2)), Duration.ofSeconds(20), false);
    nodes.script(2, "NOT_LEADER node1", "LEADER_STEPPED_DOWN?");
    assertThat(failure(() -> store.makeFolder("/a", false, atNode2)))
        .isInstanceOf(DefiniteFailure.class)
        .extracting(StoreException::code)
        .isEqualTo(Failure.Code.NOT_LEADER);
    assertThat(failure(() -> store.makeFolder("/b", false, atNode2)))
        .isInstanceOf(UnknownOutcome.class);
    assertThat(nodes.trace()).doesNotContain("node1 ", "node3 ");
  }

  @Test
  @DisplayName("an interrupt in mid-air is unknown; before anything was sent it is an interrupt")
  void interrupted() throws Exception {
    nodes.script(1, "silence");
    assertThat(interrupted("/a", () -> nodes.trace().contains("silence")))
        .isInstanceOf(UnknownOutcome.class)
        .extracting(e -> ((StoreException) e).code())
        .isEqualTo(Failure.Code.CANCELLED);
    nodes.onlyUnreachableNode();
    assertThat(interrupted("/b", () -> history.lines.contains("2 makeFolder /b")))
        .isInstanceOf(InterruptedException.class);
    assertThat(history.lines.get(history.lines.size() - 1))
        .isEqualTo("2 failed CANCELLED definite");
  }

  private Throwable interrupted(String path, java.util.concurrent.Callable<Boolean> when) {
    CompletableFuture<Throwable> end = new CompletableFuture<>();
    Thread thread =
        new Thread(() -> {
          try {
            store.makeFolder(path, false, PATIENT);
            end.complete(new AssertionError("it succeeded"));
          } catch (StoreException | InterruptedException e) {
            end.complete(e);
          }
        });
    thread.start();
    Awaitility.await().until(when);
    thread.interrupt();
    return end.orTimeout(10, TimeUnit.SECONDS).join();
  }

  private interface Failing {
    void run() throws Exception;
  }

  private static StoreException failure(Failing what) {
    return catchThrowableOfType(StoreException.class, what::run);
  }

  private static Call call(long millis) {
    return new Call(Optional.empty(), Duration.ofMillis(millis), false);
  }

  /** What a history would be made of. */
  private static final class RecordingListener implements Listener {
    private final List<String> lines = new java.util.concurrent.CopyOnWriteArrayList<>();

    @Override
    public void invoked(long id, String kind, String path) {
      lines.add(id + " " + kind + " " + path);
    }

    @Override
    public void ok(long id, String kind, String path, long index, Content seen) {
      lines.add(id + " ok at " + index);
    }

    @Override
    public void failed(long id, String kind, String path, Content meant, StoreException failure) {
      lines.add(
          id
              + " failed "
              + failure.code()
              + (failure.failure().getDefinite() ? " definite" : " unknown"));
    }
  }
}
