package sandstore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sandstore.client.internal.call.Deadline;
import sandstore.client.internal.call.LeaderFinder;
import sandstore.client.internal.call.SilentNodes;
import sandstore.client.internal.transfer.TransferWindow;
import sandstore.proto.Address;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.DataFrame;
import sandstore.proto.FileInfo;
import sandstore.proto.Manifest;
import sandstore.proto.ReadChunkRequest;
import sandstore.proto.StatChunksRequest;
import sandstore.proto.StatChunksResponse;
import sandstore.wire.AddressBook;
import sandstore.wire.Channels;
import sandstore.wire.LinkGate;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;
import sandstore.wire.Token;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.server.GrpcServers;

/** Reads from five replicas, some of which leave their requests unanswered. */
@Tag("slow")
final class SilentReplicasTest {
  private static final List<NodeId> NODES =
      IntStream.rangeClosed(1, 5).mapToObj(NodeId::of).toList();
  private static final ByteString CHUNK = ByteString.copyFromUtf8("abc");

  private final Token token = Token.random();
  private final Channels channels =
      new Channels(NodeId.CLIENT, token, new LinkGate(), RpcTap.SILENT);
  private final StoreClient store = new StoreClient("test", channels, () -> NODES, Listener.NONE);
  private final List<Server> servers = new ArrayList<>();
  private final Set<NodeId> silent = ConcurrentHashMap.newKeySet();
  private final Queue<NodeId> asked = new ConcurrentLinkedQueue<>();
  private final List<Runnable> delayed = new ArrayList<>();

  /** The nodes answer only when this many reads are waiting. */
  private volatile int readsAtOnce = 1;

  @BeforeEach
  void start() throws IOException {
    List<Address> book = new ArrayList<>();
    for (NodeId node : NODES) {
      Server server =
          GrpcServers.open(node, 0, token, new LinkGate(), RpcTap.SILENT, Runnable::run)
              .addService(new Replica(node))
              .build()
              .start();
      servers.add(server);
      book.add(
          Address.newBuilder()
              .setNode(node.name())
              .setHost("127.0.0.1")
              .setPort(server.getPort())
              .build());
    }
    channels.follow(AddressBook.of(book));
  }

  @AfterEach
  void stop() {
    store.close();
    channels.close();
    servers.forEach(Server::shutdownNow);
  }

  @Test
  void aReadReachesTheLastReplicaAndLaterReadsAvoidTheSilentOnesUntilTheyAnswer()
      throws IOException {
    silent.addAll(NODES.subList(0, 4));
    assertThat(read(1, NODES)).isEqualTo("abc");
    asked.clear();
    assertThat(read(1, NODES)).isEqualTo("abc");
    assertThat(asked).first().isEqualTo(NodeId.of(5));

    silent.clear();
    await()
        .untilAsserted(() -> {
          asked.clear();
          assertThat(read(1, NODES)).isEqualTo("abc");
          assertThat(asked).first().isEqualTo(NodeId.of(1));
        });
  }

  @Test
  void theSearchForTheLeaderTriesSilentNodesLast() throws InterruptedException {
    silent.addAll(NODES.subList(0, 3));
    SilentNodes known = new SilentNodes(channels, () -> NODES);
    known.findOthers(new Deadline(ClusterClock.REAL, Duration.ofMinutes(1)));
    await().until(() -> known.current().equals(silent));
    LeaderFinder finder = new LeaderFinder(() -> NODES, known);
    List<NodeId> tried = new ArrayList<>();
    NODES.forEach(node -> tried.add(finder.next(tried)));
    assertThat(tried).startsWith(NodeId.of(4), NodeId.of(5)).containsAll(NODES);
  }

  @Test
  void smallChunksShareTheirRoundTrips() throws IOException {
    readsAtOnce = TransferWindow.SMALL_DEPTH;
    assertThat(read(2 * readsAtOnce, NODES.subList(0, 1))).isEqualTo("abc".repeat(2 * readsAtOnce));
  }

  private String read(int chunks, List<NodeId> replicas) throws IOException {
    ChunkRef chunk =
        ChunkRef.newBuilder()
            .setLength(CHUNK.size())
            .setCrc32C(Crc32c.of(CHUNK))
            .addAllReplicas(NodeId.names(replicas))
            .build();
    Manifest manifest =
        Manifest.newBuilder()
            .addAllChunks(Collections.nCopies(chunks, chunk))
            .setInfo(FileInfo.newBuilder().setLength((long) chunks * CHUNK.size()))
            .build();
    return ByteString.readFrom(store.objects(Duration.ofSeconds(15)).stream(manifest, Range.WHOLE))
        .toStringUtf8();
  }

  private final class Replica extends ChunkServiceGrpc.ChunkServiceImplBase {
    private final NodeId self;

    Replica(NodeId self) {
      this.self = self;
    }

    @Override
    public void read(ReadChunkRequest request, StreamObserver<DataFrame> to) {
      asked.add(self);
      synchronized (delayed) {
        delayed.add(() ->
            reply(to, DataFrame.newBuilder().setData(CHUNK).setCrc32C(Crc32c.of(CHUNK)).build()));
        if (delayed.size() == readsAtOnce) {
          List<Runnable> replies = List.copyOf(delayed);
          delayed.clear();
          replies.forEach(Runnable::run);
        }
      }
    }

    @Override
    public void stat(StatChunksRequest request, StreamObserver<StatChunksResponse> to) {
      reply(to, StatChunksResponse.getDefaultInstance());
    }

    private <T> void reply(StreamObserver<T> to, T message) {
      if (!silent.contains(self)) {
        to.onNext(message);
        to.onCompleted();
      }
    }
  }
}
