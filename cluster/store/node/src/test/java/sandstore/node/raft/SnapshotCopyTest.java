package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RaftClientService;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosure;
import com.alipay.sofa.jraft.storage.FileService;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.node.disk.CrashDisk;
import sandstore.node.disk.Disk;
import sandstore.node.disk.SystemDisk;
import sandstore.node.metadata.Namespace;
import sandstore.wire.clock.ClusterClock;

/** A follower copies a leader's snapshot over a link that is slow, breaks, or is given up. */
final class SnapshotCopyTest {
  private static final Executor ASIDE = task -> new Thread(task, "copy").start();
  private static final Namespace OLD = SnapshotsTest.grown(Namespace.EMPTY, 10);
  private static final Namespace NEW = SnapshotsTest.grown(OLD, 200);
  private static final Namespace NEWEST = SnapshotsTest.grown(NEW, 200);

  @TempDir Path temp;
  private Snapshots follower;

  /** What the leader says; anything but OK instead of the piece. */
  private interface Link {
    Status carry(GetFileRequest request, boolean last);
  }

  @BeforeEach
  void aFollowerThatIsBehind() throws IOException {
    follower = snapshots("node2", OLD);
  }

  private Snapshots snapshots(String node, Namespace namespace) throws IOException {
    Snapshots made = open(new SystemDisk(), node);
    made.install(made.write(SnapshotsTest.meta(namespace), namespace));
    return made;
  }

  private Snapshots open(Disk disk, String node) throws IOException {
    return Snapshots.open(disk, temp.resolve(node), Runnable::run, node + ":1", (file, hash) -> {});
  }

  private SnapshotCopy copy(Snapshots leader, Link link) {
    String uri = ((SavedSnapshot) leader.open()).generateURIForCopy();
    SnapshotCopy copy = new SnapshotCopy(follower, uri, service(link), ASIDE, ClusterClock.REAL);
    copy.start();
    return copy;
  }

  /** Hands out at most 1000 bytes at once. */
  private static RaftClientService service(Link link) {
    return (RaftClientService)
        Proxy.newProxyInstance(
            SnapshotCopyTest.class.getClassLoader(),
            new Class<?>[] {RaftClientService.class},
            (proxy, method, arguments) -> {
              GetFileRequest request = (GetFileRequest) arguments[1];
              @SuppressWarnings("unchecked") // of getFile, the only method that is called
              var done = (RpcResponseClosure<GetFileResponse>) arguments[3];
              GetFileResponse piece =
                  (GetFileResponse)
                      FileService.getInstance()
                          .handleGetFile(
                              request.toBuilder()
                                  .setCount(Math.min(1000, request.getCount()))
                                  .build(),
                              null);
              Status said = link.carry(request, piece.getEof());
              done.setResponse(piece);
              done.run(said);
              return new CompletableFuture<>();
            });
  }

  private static Status late() {
    return new Status(RaftError.ETIMEDOUT, "no answer in time");
  }

  @Test
  void aCopyThatWasCancelledIsNotPutInPlace() throws IOException, InterruptedException {
    CompletableFuture<SnapshotCopy> made = new CompletableFuture<>();
    SnapshotCopy copy =
        copy(
            snapshots("node1", NEWEST),
            (request, last) -> {
              if (last) {
                made.join().cancel();
              }
              return Status.OK();
            });
    made.complete(copy);
    copy.join();
    assertThat(copy.getRaftError()).isEqualTo(RaftError.ECANCELED);
    assertThat(copy.getReader()).isNull();
    assertThat(follower.index()).isEqualTo(OLD.lastIndex());

    SnapshotCopy next = copy(snapshots("node3", NEW), (request, last) -> Status.OK());
    next.join();
    assertThat(next.isOk()).as("an older one, of the next leader: %s", next).isTrue();
    assertThat(follower.index()).isEqualTo(NEW.lastIndex());
  }

  @Test
  void aCopyGoesOnWhereTheOneBeforeItEnded() throws IOException, InterruptedException {
    Snapshots leader = snapshots("node1", NEWEST);
    SnapshotCopy broken =
        copy(
            leader,
            (request, last) ->
                request.getOffset() < 5000 ? Status.OK() : new Status(RaftError.ENOENT, "gone"));
    broken.join();
    assertThat(broken.isOk()).isFalse();

    List<Long> offsets = new ArrayList<>();
    SnapshotCopy next =
        copy(
            leader,
            (request, last) -> {
              offsets.add(request.getOffset());
              return Status.OK();
            });
    next.join();
    assertThat(next.isOk()).isTrue();
    assertThat(offsets).startsWith(0L, 5000L, 6000L);
    assertThat(follower.index()).isEqualTo(NEWEST.lastIndex());
  }

  @Test
  void whatIsLeftOfAnotherSnapshotIsNotUsed() throws IOException, InterruptedException {
    SnapshotCopy broken =
        copy(
            snapshots("node1", NEWEST),
            (request, last) ->
                request.getOffset() < 5000 ? Status.OK() : new Status(RaftError.ENOENT, "gone"));
    broken.join();
    SnapshotCopy next = copy(snapshots("node3", NEW), (request, last) -> Status.OK());
    next.join();
    assertThat(next.isOk()).isTrue();
    assertThat(((SavedSnapshot) next.getReader()).namespace().stateHash())
        .isEqualTo(NEW.stateHash());
  }

  @Test
  void onASlowLinkPiecesBecomeSmallUntilTheyArrive() throws IOException, InterruptedException {
    SnapshotCopy copy =
        copy(
            snapshots("node1", NEW),
            (request, last) -> request.getCount() > 20_000 ? late() : Status.OK());
    copy.join();
    assertThat(copy.isOk()).isTrue();
    assertThat(follower.index()).isEqualTo(NEW.lastIndex());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCopyWhoseForceFailedIsNotUsed(boolean restarts) throws Exception {
    Snapshots leader = snapshots("node1", NEW);
    CrashDisk disk = new CrashDisk();
    follower = open(disk, "node2");
    disk.failForceAfter(0);
    SnapshotCopy failed = copy(leader, (request, last) -> Status.OK());
    failed.join();
    assertThat(failed.getRaftError()).isEqualTo(RaftError.EIO);

    if (restarts) {
      disk = disk.after(disk.changes(), CrashDisk.Fate.KILLED, new Random(0));
      follower = open(disk, "node2");
    }
    SnapshotCopy next = copy(leader, (request, last) -> Status.OK());
    next.join();
    assertThat(next.isOk()).isTrue();
    CrashDisk powerLost = disk.after(disk.changes(), CrashDisk.Fate.ALL_LOST, new Random(0));
    assertThat(open(powerLost, "node2").index()).isEqualTo(NEW.lastIndex());
  }
}
