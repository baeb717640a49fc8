// SPDX-License-Identifier: Apache-2.0
package sandstore.node.standalone;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.LoggerFactory;
import sandstore.proto.Failure;
import sandstore.proto.HelloResponse;
import sandstore.proto.Holding;
import sandstore.proto.InitRequest;
import sandstore.proto.KnownMember;
import sandstore.proto.TableRequest;
import sandstore.proto.TableResponse;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.clock.RealTime;
import sandstore.wire.error.Failures;
import sandstore.wire.error.FileErrors;
import sandstore.wire.file.KeptChunks;
import sandstore.wire.member.JoinProtocol;
import sandstore.wire.standalone.ClusterFile;
import sandstore.wire.standalone.EmptyFolderWait;
import sandstore.wire.standalone.FoundingRecord;
import sandstore.wire.standalone.Hellos;

/**
 * The state of a node whose folder is empty. It may have voted before it lost its data, so it takes
 * no part in Raft. It waits for {@code init}, or for a leader that admits it as a new member.
 */
@RealTime("a node without a lab has no other clock")
final class EmptyFolder {

  private final Path data;
  private final ClusterFile file;
  private final ClusterFile.Entry self;
  private final Channels channels;
  private final CompletableFuture<Seat> seat = new CompletableFuture<>();
  private volatile String waits;
  private final FoundingRecord founding;
  private boolean founded; // guarded by this

  EmptyFolder(Path data, ClusterFile file, ClusterFile.Entry self, Channels channels) {
    this.data = data;
    this.file = file;
    this.self = self;
    this.channels = channels;
    founding = new FoundingRecord(data.resolveSibling(""), file.cluster());
    founded = founding.exists();
    waits = withoutLeader();
  }

  /** What the node waits for, as a sentence. */
  String waits() {
    return waits;
  }

  /**
   * Makes the node a founder.
   *
   * @throws DefiniteFailure if a peer has shown that the cluster exists, or this node was a member
   */
  synchronized void init(InitRequest request) {
    String name = self.id().name();
    if (founded || seat.isDone()) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "the cluster exists already");
    }
    if (request.getFoundersList().stream()
        .noneMatch(founder -> founder.getAddress().getNode().equals(name))) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, name + " is not among the founders");
    }
    take(Seat.fresh(1, true, request.getFoundersList(), file.settings().format()));
  }

  /** Asks for admission if a peer leads. Then waits for a seat, at most for this time. */
  Optional<Seat> await(Map<NodeId, HelloResponse> peers, Duration atMost)
      throws InterruptedException {
    tryToJoin(peers);
    try {
      return Optional.of(seat.get(atMost.toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException | ExecutionException none) {
      return Optional.empty();
    }
  }

  private synchronized void tryToJoin(Map<NodeId, HelloResponse> peers)
      throws InterruptedException {
    founded |= peers.values().stream().anyMatch(peer -> peer.getTerm() > 0);
    var leader = Hellos.leader(peers).orElse(null);
    if (seat.isDone() || leader == null) {
      waits = withoutLeader();
      return;
    }
    try {
      join(new DirectLeaderCall(channels.free(leader.getKey())), leader.getValue());
    } catch (StatusRuntimeException e) {
      waits =
          "its folder is empty, and it is not admitted yet: "
              + Failures.fromStatus(e, true).failure().getMessage();
    } catch (StoreException e) {
      waits = "its folder is empty: " + e.failure().getMessage();
    }
  }

  private synchronized String withoutLeader() {
    return (founded ? EmptyFolderWait.LEADER : EmptyFolderWait.INIT).text();
  }

  /** Begins the node's next generation, unless that would give up the only copy of a chunk. */
  private void join(DirectLeaderCall leader, HelloResponse hello) throws InterruptedException {
    String name = self.id().name();
    TableResponse table =
        leader.send("the table of members", stub -> stub.table(TableRequest.getDefaultInstance()));
    long only =
        table.getHoldingsList().stream()
            .filter(holding -> holding.getNode().equals(name))
            .mapToLong(Holding::getOnlyCopies)
            .sum();
    if (only > 0 && !new KeptChunks(data).exist()) {
      waits =
          "%s%s %s; put it back, or give them up: member remove %s --force"
              .formatted(
                  EmptyFolderWait.OPERATOR.text(), only, only == 1 ? "chunk" : "chunks", name);
      return;
    }
    List<KnownMember> members = new ArrayList<>(hello.getMembersList());
    boolean wasMember = members.removeIf(member -> member.getAddress().getNode().equals(name));
    long generation = new JoinProtocol(self.id(), leader).admit(table, self.zone(), wasMember);
    members.add(KnownMember.newBuilder().setAddress(self.address()).setZone(self.zone()).build());
    take(Seat.fresh(generation, false, members, hello.getFormat()));
  }

  private void take(Seat taken) {
    try {
      taken.write(data);
    } catch (IOException e) {
      throw new DefiniteFailure(Failure.Code.INTERNAL, FileErrors.describe(e), e);
    }
    try {
      founding.write();
    } catch (IOException e) {
      LoggerFactory.getLogger(EmptyFolder.class)
          .warn("failed to record that the cluster was founded", e);
    }
    seat.complete(taken);
  }
}
