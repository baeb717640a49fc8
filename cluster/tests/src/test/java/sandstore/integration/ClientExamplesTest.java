package sandstore.integration;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.client.Call;
import sandstore.client.StoreClient;
import sandstore.proto.Address;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.proto.MetadataServiceGrpc;
import sandstore.proto.ObserveServiceGrpc;
import sandstore.proto.StatRequest;
import sandstore.proto.StateRequest;
import sandstore.proto.SubscribeRequest;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.Token;
import sandstore.wire.error.Failures;

/** Each of the examples, and what the namespace promises, against three real nodes. */
@Tag("slow")
final class ClientExamplesTest {
  private static final long BYTES = 40L << 20;

  @TempDir Path folder;

  @Test
  void theExamplesWork() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft --nodes 3 --chunk-size 64KiB");
      Token token = new Token(Files.readString(folder.resolve("home").resolve("token")).strip());
      try (Channels channels = ClientExamples.connect(addresses(lab), token);
          StoreClient store = ClientExamples.client(channels)) {
        Path big = lab.bigFile("BIG", BYTES); // 640 chunks: their list is packed
        Set<String> screen = ConcurrentHashMap.newKeySet();
        ClientExamples.storeAndFetch(store, big, lab.path("COPY"), screen::add);
        assertThat(screen).contains(Files.size(big) + " of " + Files.size(big));
        assertThat(Files.mismatch(big, lab.path("COPY"))).isEqualTo(-1);
        byte[] all = Files.readAllBytes(big);
        assertThat(ClientExamples.tail(store, "/big", 100_000))
            .isEqualTo(java.util.Arrays.copyOfRange(all, all.length - 100_000, all.length));

        aLongPathEndsNoOtherCall(store, channels, new NodeId(lab.leader()));

        ClientExamples.put(store, "/counter", "41", 0L);
        assertThat(ClientExamples.increment(store, "/counter").getVersion()).isEqualTo(2);
        ClientExamples.storeMany(store, 0);
        lab.ok("mkdir /many");
        ClientExamples.storeMany(store, 60);
        assertThat(ClientExamples.countEntries(store, "/many")).isEqualTo(60);
        ClientExamples.removeForCertain(store, "/many");

        assertThat(ClientExamples.cancelHalfway(store, big)).isTrue();
        assertThatThrownBy(() -> store.stat("/cancelled", Call.DEFAULT))
            .satisfies(ClientExamplesTest::assertNotFound);
      }
      List<String> arguments = new ArrayList<>(List.of(token.hex()));
      addresses(lab).forEach(n -> arguments.add(n.getNode() + "=" + n.getPort()));
      releasedProgram("ReleasedClient", arguments);
      releasedProgram("OneLineClient", List.of(folder.resolve("home").toString()));
      commands(lab);
      ViewIsTrue.at("the examples are done", lab);
    }
  }

  /** The path is in the failure's text, which travels in trailers: gRPC accepts 8 KiB of them. */
  private static void aLongPathEndsNoOtherCall(StoreClient store, Channels channels, NodeId leader)
      throws Exception {
    String path = ("/" + "😀".repeat(63)).repeat(16); // names have at most 255 bytes, paths 4096
    Iterator<Event> events =
        ObserveServiceGrpc.newBlockingStub(channels.free(leader))
            .subscribe(SubscribeRequest.getDefaultInstance());
    var files = MetadataServiceGrpc.newBlockingStub(channels.free(leader));

    assertThatThrownBy(() -> files.stat(StatRequest.newBuilder().setPath(path).build()))
        .satisfies(e -> assertNotFound(Failures.fromStatus(e, true)));
    assertThatThrownBy(() -> store.stat(path, Call.DEFAULT))
        .satisfies(ClientExamplesTest::assertNotFound);

    ClientExamples.put(store, "/after", "", null);
    assertThat(events.next().getNode()).isEqualTo(leader.name());
  }

  private static void assertNotFound(Throwable failure) {
    assertThat(failure)
        .isInstanceOfSatisfying(
            DefiniteFailure.class, e -> assertThat(e.code()).isEqualTo(Failure.Code.NOT_FOUND));
  }

  private static List<Address> addresses(TestLab lab) {
    List<Address> nodes = new ArrayList<>();
    for (NodeId node : lab.view().nodes().keySet()) {
      int port =
          lab.cluster().calls().observe(node).state(StateRequest.getDefaultInstance()).getPort();
      nodes.add(
          Address.newBuilder().setNode(node.name()).setHost("127.0.0.1").setPort(port).build());
    }
    return nodes;
  }

  /** A program that was written for a released version compiles and runs unchanged. */
  private void releasedProgram(String name, List<String> arguments) throws Exception {
    Path source = folder.resolve(name + ".java");
    try (InputStream in =
        ClientExamplesTest.class.getResourceAsStream("/released/" + source.getFileName())) {
      Files.copy(requireNonNull(in), source);
    }
    int errors =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-cp", System.getProperty("java.class.path"), source.toString());
    assertThat(errors).isZero();

    try (URLClassLoader loader = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
      loader
          .loadClass(name)
          .getMethod("main", String[].class)
          .invoke(null, (Object) arguments.toArray(String[]::new));
    }
  }

  /** The same as a person types it. */
  private static void commands(TestLab lab) {
    lab.ok("put --text hello /once --if-etag none");
    assertThat(lab.run("put --text hello /once --if-etag none").message()).contains("etag");
    assertThat(lab.run("put --text hello /once --if-etag soon").status()).isEqualTo(2);

    assertThat(lab.run("rm -r /").message()).isEqualTo("the root folder cannot be removed");

    lab.ok("cat /once --range 1-3");
    assertThat(field(lab, "cat", "text")).isEqualTo("ell");
    lab.ok("cat /once --range -2");
    assertThat(field(lab, "cat", "text")).isEqualTo("lo");
    lab.ok("get /big PART --range 65530-65541");
    assertThat(lab.path("PART")).hasSize(12);
    assertThat(lab.result("get").text().get(0)).startsWith("12 B of ");
    assertThat(lab.run("get /big PART --range 9-1").status()).isEqualTo(2);

    lab.ok("mkdir /q; quota /q --files 2 --bytes 10");
    lab.ok("put --text 12345 /q/a");
    definite(lab, "put --text 123456 /q/b", "10 bytes");
    lab.ok("put --text '' /q/b");
    definite(lab, "mv /once /q/c", "2 files");
    lab.ok("quota /q --files 5");
    definite(lab, "put --text 123456 /q/c", "10 bytes");
    lab.ok("quota /q --files 2; quota /q --bytes 1KiB");
    definite(lab, "mv /once /q/c", "2 files");
    lab.ok("ls /q --limit 1");
    assertThat(field(lab, "ls", "last")).isEqualTo("a");
    assertThat(field(lab, "ls", "more")).isEqualTo(true);
    lab.ok("ls /q --after a");
    assertThat(field(lab, "ls", "more")).isEqualTo(false);
    assertThat((List<?>) field(lab, "ls", "entries")).hasSize(1);
    lab.ok("quota /q --off; mv /once /q/c; append --text ' again' /q/c; cat /q/c");
    assertThat(field(lab, "cat", "text")).isEqualTo("hello again");

    lab.ok("metrics leader --over 10ms");
    Object nodes = field(lab, "metrics", "nodes");
    assertThat(String.valueOf(nodes)).contains("calls.latency", "CommitFile", "heap.used");
  }

  @Test
  @OnProcesses
  void theLogOfANodeNamesElectionsAndFiles() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft --nodes 1; put --text a /a; loglevel all debug entries");
      Path log = lab.path("home").resolve("node1/logs/node1.log");
      await()
          .untilAsserted(() ->
              assertThat(log)
                  .content(StandardCharsets.UTF_8)
                  .contains("elections: ", "files: /a version 1"));
    }
  }

  private static Object field(TestLab lab, String kind, String name) {
    return java.util.Objects.requireNonNull(lab.result(kind).fields().get(name));
  }

  private static void definite(TestLab lab, String line, String why) {
    var ending = lab.run(line);
    assertThat(ending.status()).as(line).isEqualTo(1);
    assertThat(ending.message()).contains("quota", why);
  }
}
