package sandstore.client.internal.write;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import sandstore.client.internal.call.CallContext;
import sandstore.client.internal.call.RetryLoop;
import sandstore.proto.Chain;
import sandstore.proto.Failure;
import sandstore.proto.FileServiceGrpc;
import sandstore.proto.PlanUploadRequest;
import sandstore.proto.PlanUploadResponse;
import sandstore.proto.Policy;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.SiteGroups;
import sandstore.wire.chunk.StoragePolicy;

/**
 * The replica chains for the chunks of one upload. The client requests them in windows, so that a
 * file can have any length, and again after a failure. A plan is only advice, so any node may make
 * it. Thread-safe.
 */
final class UploadPlan {
  private static final int WINDOW = 32;

  private final RetryLoop loop;
  private final String path;
  private final String upload;
  private final CallContext call;
  private final Set<String> avoid = new LinkedHashSet<>();
  private @Nullable PlanUploadResponse window;
  private int windowStart;
  private OptionalLong length = OptionalLong.empty();
  private Policy changes;

  /**
   * @param changes to the policy of the path's folder
   */
  UploadPlan(RetryLoop loop, String path, String upload, Policy changes, CallContext call) {
    this.changes = changes;
    this.loop = loop;
    this.path = path;
    this.upload = upload;
    this.call = call;
  }

  /** Requests no more chains than a file of this many bytes needs. */
  synchronized void limitTo(long bytes) {
    length = OptionalLong.of(bytes);
  }

  String path() {
    return path;
  }

  /** Returns how the chunks are stored. It is the same for the whole upload. */
  synchronized StoragePolicy policy(int firstChunk) throws InterruptedException {
    return StoragePolicy.of(windowOf(firstChunk).getPolicy());
  }

  /** Returns the chunk size of the policy or of the cluster, in bytes. */
  synchronized int chunkSize(int firstChunk) throws InterruptedException {
    return windowOf(firstChunk).getChunkSize();
  }

  /**
   * Returns the chain of a chunk, or the nodes of its fragments. It avoids failed and silent nodes
   * if enough others are left.
   */
  synchronized Chain placement(int chunk) throws InterruptedException {
    PlanUploadResponse plan = windowOf(chunk);
    return plan.getChains(chunk - windowStart);
  }

  /** The nodes of {@link #placement}. */
  List<NodeId> chain(int chunk) throws InterruptedException {
    return placement(chunk).getNodesList().stream().map(NodeId::new).toList();
  }

  /** Returns how many copies a chunk requires, given the nodes that seem alive now. */
  synchronized int minReplicas(int chunk) throws InterruptedException {
    return windowOf(chunk).getMinReplicas();
  }

  /** Whether {@link #minReplicas} falls to 1 when the planner finds all other nodes dead. */
  synchronized boolean minMayFall(int chunk) throws InterruptedException {
    return windowOf(chunk).getMinMayFall();
  }

  /** Returns the sites whose loss a chunk must survive; none for an asynchronous write. */
  synchronized SiteGroups sites(int chunk) throws InterruptedException {
    return new SiteGroups(windowOf(chunk).getSitesList());
  }

  /** Discards the window after a failure. The next plan may know which node is down. */
  synchronized void invalidate() {
    window = null;
  }

  /** Keeps later chunks away from a node. */
  synchronized void avoid(String node) {
    if (avoid.add(node)) {
      window = null;
    }
  }

  private PlanUploadResponse windowOf(int chunk) throws InterruptedException {
    PlanUploadResponse known = window;
    if (known != null && chunk >= windowStart && chunk < windowStart + known.getChainsCount()) {
      return known;
    }
    PlanUploadResponse fresh = fetch(chunk);
    if (fresh.getChainsCount() == 0 || fresh.getChunkSize() <= 0) {
      throw new DefiniteFailure(
          Failure.Code.INTERNAL,
          "the node returned an empty upload plan; the file was not written");
    }
    changes =
        changes.toBuilder()
            .mergeFrom(StoragePolicy.of(fresh.getPolicy()).toProto())
            .build(); // the folder's policy may change
    windowStart = chunk;
    window = fresh;
    return fresh;
  }

  private PlanUploadResponse fetch(int chunk) throws InterruptedException {
    Set<String> suspects = new LinkedHashSet<>(avoid);
    loop.silent().recheck(call.deadline()).forEach(node -> suspects.add(node.name()));
    try {
      return request(chunk, suspects);
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.INSUFFICIENT_REPLICAS || suspects.isEmpty()) {
        throw e;
      }
      // Too few other nodes are left. A node that just failed may work again.
      avoid.clear();
      return request(chunk, Set.of());
    }
  }

  private PlanUploadResponse request(int chunk, Set<String> suspects) throws InterruptedException {
    PlanUploadRequest.Builder request =
        PlanUploadRequest.newBuilder()
            .setPath(path)
            .setUpload(upload)
            .setPolicy(changes)
            .setSeenIndex(call.trace().seenIndex())
            .setFirstChunk(chunk)
            .setCount(WINDOW)
            .addAllAvoid(suspects);
    length.ifPresent(request::setBytes);
    return loop.read(FileServiceGrpc.getPlanUploadMethod(), request.build(), call);
  }
}
