package sandstore.client;

import com.google.protobuf.ByteString;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.client.internal.call.CallContext;
import sandstore.client.internal.call.ClientSessions;
import sandstore.client.internal.call.LeaderFinder;
import sandstore.client.internal.call.RetryBudget;
import sandstore.client.internal.call.RetryLoop;
import sandstore.client.internal.call.SilentNodes;
import sandstore.client.internal.read.FileDownload;
import sandstore.client.internal.read.MetadataReads;
import sandstore.client.internal.transfer.ClientResources;
import sandstore.client.internal.transfer.Hedging;
import sandstore.client.internal.transfer.NodeLatencyReporter;
import sandstore.client.internal.transfer.Sha256;
import sandstore.client.internal.write.DryRunUpload;
import sandstore.client.internal.write.FileUpload;
import sandstore.client.internal.write.MetadataUpdates;
import sandstore.client.internal.write.SentWrite;
import sandstore.client.internal.write.UnknownOperations;
import sandstore.proto.FileInfo;
import sandstore.proto.ListResponse;
import sandstore.proto.MakeFolder;
import sandstore.proto.ManifestResponse;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;
import sandstore.proto.Policy;
import sandstore.proto.Quota;
import sandstore.proto.Remove;
import sandstore.proto.Rename;
import sandstore.proto.SetQuota;
import sandstore.proto.StatResponse;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.part.PartAdvisor;
import sandstore.wire.settings.Timing;
import sandstore.wire.transport.DaemonThreads;

/**
 * The blocking client of the store.
 *
 * <pre>{@code
 * try (StoreClient store = new StoreClient("me", channels, () -> nodes, Listener.NONE)) {
 *   try (InputStream from = Files.newInputStream(file)) {
 *     store.put(from, Files.size(file), "/big", null, Call.DEFAULT, Progress.NONE);
 *   }
 *   store.get("/big", out, Optional.empty(), Call.DEFAULT, Progress.NONE);
 * } catch (DefiniteFailure e) {
 *   // it did not happen and never will
 * } catch (UnknownOutcome e) {
 *   // it may have happened: read, or settle() it with the same ids
 * }
 * }</pre>
 *
 * <p>Every operation can throw {@link StoreException}. Reads, and uploads before their commit,
 * throw only {@link DefiniteFailure}. An interrupt cancels the calls of an operation. It then
 * throws {@link InterruptedException} if it did not happen. If it may have happened, it throws
 * {@code UnknownOutcome} with code CANCELLED, and the interrupt flag is clear.
 *
 * <p>An operation with an unknown outcome never takes effect after a newer write of this client to
 * the same path; see {@link WriteOrder}.
 *
 * <p>A transfer uses at most 16 MiB of buffers, or one chunk if that is larger. Compression and a
 * degraded read can double that. So can one upload at a time, if the JVM may use 256 MiB of heap or
 * more. Thread-safe.
 */
public final class StoreClient implements AutoCloseable {
  /**
   * An operation whose outcome this client does not know.
   *
   * @param operation as it was sent, with its session and sequence
   * @param why the message of the failure
   */
  public record OpenQuestion(Operation operation, String why) {}

  /** How long a write waits for one node by default, before it tries the next. */
  public static final Duration ATTEMPT_TIMEOUT = RetryLoop.ATTEMPT_LIMIT;

  private final ClientResources resources;
  private final RetryBudget budget = new RetryBudget();
  private final MetadataReads reads;
  private final MetadataUpdates updates;
  private final OperationRecorder recorder;
  private final UnknownOperations unknownOperations = new UnknownOperations();

  /**
   * Creates a client. It opens connections and a session only when it needs them.
   *
   * @param name shown in sessions and events
   * @param channels the caller must close them
   * @param nodes returns the current nodes; called for each request
   */
  public StoreClient(
      String name, Channels channels, Supplier<List<NodeId>> nodes, Listener listener) {
    this(name, channels, nodes, listener, ATTEMPT_TIMEOUT);
  }

  /**
   * Creates a client with another timeout for each attempt of a write.
   *
   * @param attemptTimeout how long to wait for one node before the next is tried; two seconds by
   *     default
   */
  public StoreClient(
      String name,
      Channels channels,
      Supplier<List<NodeId>> nodes,
      Listener listener,
      Duration attemptTimeout) {
    this(name, channels, nodes, listener, attemptTimeout, new WriteOrder());
  }

  /**
   * Creates a client that counts as one with other clients of the same cluster: its older writes
   * never replace their newer ones, and theirs never replace its own.
   *
   * @param order the same instance for all these clients
   */
  public StoreClient(
      String name,
      Channels channels,
      Supplier<List<NodeId>> nodes,
      Listener listener,
      Duration attemptTimeout,
      WriteOrder order) {
    SilentNodes silent = new SilentNodes(channels, nodes);
    LeaderFinder finder = new LeaderFinder(nodes, silent);
    RetryLoop loop = new RetryLoop(channels, finder, budget, silent);
    var workers = Executors.newCachedThreadPool(new DaemonThreads("client-transfer"));
    var latencies = new NodeLatencyReporter(name, channels, finder::first);
    var sessions = new ClientSessions(name, loop, attemptTimeout);
    var verify = new AtomicBoolean(true);
    this.resources =
        new ClientResources(
            channels,
            loop,
            workers,
            latencies,
            new Hedging(),
            verify,
            listener,
            BufferReservation.UNLIMITED);
    this.reads = new MetadataReads(loop);
    this.updates =
        new MetadataUpdates(resources, sessions, unknownOperations, order.writes, attemptTimeout);
    this.recorder = new OperationRecorder(listener, channels.clock());
  }

  /**
   * Sets whether reads verify checksums; true by default. Without that, a read returns corrupt
   * bytes like any others. This shows what checksums are for.
   */
  public void verify(boolean enabled) {
    resources.verifyChecksums().set(enabled);
  }

  /**
   * Sets whether retries of metadata calls pause first. Switch it off only to show a retry storm.
   */
  public void backOff(boolean enabled) {
    budget.enabled = enabled;
  }

  /**
   * Sets whether reads hedge, and avoid replicas that were slow; true by default. Switch it off
   * only to show tail latency.
   */
  public void hedge(boolean enabled) {
    resources.hedging().enabled = enabled;
  }

  /**
   * Sets the hedge delay and the retry rule. {@link #hedge} and {@link #backOff} can switch them
   * off.
   */
  public void timing(Timing timing) {
    resources.hedging().timing = timing;
    budget.backoff = timing.retry();
  }

  /**
   * For the lab: lets a learner's parts choose the pause before a retry, and the replica of a read.
   */
  public void consult(PartAdvisor parts) {
    budget.parts = parts;
    resources.hedging().parts = parts;
  }

  /**
   * Returns a client for objects that shares this client's session. It is cheap: make one for each
   * request that you want to trace.
   *
   * @param timeout how long an operation may make no progress
   */
  public ObjectClient objects(Duration timeout) {
    return new ObjectClient(resources, updates, timeout);
  }

  /** Returns the operations on the policies of folders. */
  public PolicyClient policies() {
    return new PolicyClient(resources, updates, recorder);
  }

  /** Returns the operations on copies and older versions. */
  public VersionClient versions() {
    return new VersionClient(resources, updates, recorder);
  }

  /** Opens the session now. Otherwise the first write opens it. */
  public void openSession(Call call) throws InterruptedException {
    updates.sessions().nextId(CallContext.start(call, resources.clock())).acknowledge();
  }

  /**
   * Does now what the first write would do once: opens the session and the connections, and lets
   * the JVM compile SHA-256. It stores no file, and the listener sees nothing.
   *
   * @param wanted asked before each chunk of the dry run; false ends the dry run
   */
  public void prepare(Call call, BooleanSupplier wanted) throws InterruptedException {
    openSession(call);
    CallContext context = CallContext.start(call, resources.clock());
    var unused = reads.stat("/", context);
    Sha256.warmUp();
    new DryRunUpload(resources, context).run(wanted);
  }

  /**
   * Stores a stream as a new version of a file. Readers see the old version or the whole new one.
   * On success, a majority has the metadata on disk, and enough nodes have each chunk on disk.
   *
   * @param from read once, on this thread. A read error is a definite BAD_REQUEST
   * @param length the bytes in {@code from}; -1 if unknown
   * @param ifEtag the etag that the file must have; 0 if it must not exist; null for no condition
   */
  public FileInfo put(
      InputStream from,
      long length,
      String path,
      @Nullable Long ifEtag,
      Call call,
      Progress progress)
      throws InterruptedException {
    return put(from, length, path, ifEtag, Policy.getDefaultInstance(), call, progress);
  }

  /**
   * Like the other {@code put}, but stores this file in another way than its folder says.
   *
   * @param changes to the folder's policy; they need format 4 of the home
   */
  public FileInfo put(
      InputStream from,
      long length,
      String path,
      @Nullable Long ifEtag,
      Policy changes,
      Call call,
      Progress progress)
      throws InterruptedException {
    return upload(
        "put",
        path,
        call,
        progress,
        (file, preview) -> file.put(preview.wrap(from), length, ifEtag, changes));
  }

  /**
   * Like {@code put}, but in a folder with deduplication it sends no chunk if an equal file is
   * there.
   */
  public FileInfo putRepeatable(
      RepeatableSource from,
      long length,
      String path,
      @Nullable Long ifEtag,
      Policy changes,
      Call call,
      Progress progress)
      throws InterruptedException {
    AtomicBoolean opened = new AtomicBoolean();
    return upload(
        "put",
        path,
        call,
        progress,
        (file, preview) ->
            file.put(
                () -> opened.getAndSet(true) ? from.open() : preview.wrap(from.open()),
                length,
                ifEtag,
                changes));
  }

  /**
   * Writes a whole file to {@code to}, in order, on this thread. It verifies the CRC-32C of each
   * chunk. It verifies the SHA-256 if the file has at most 4 MiB, or if the call asks for it. After
   * an exception, discard what {@code to} has received.
   *
   * @param from if present, the only node to read chunks from
   * @throws StoreException definite: DATA_LOSS if all replicas of some bytes are damaged or gone,
   *     UNREACHABLE if a replica did not reply, VERSION_GONE if the file was overwritten or removed
   *     meanwhile, BAD_REQUEST if {@code to} failed
   */
  public FileInfo get(
      String path, OutputStream to, Optional<NodeId> from, Call call, Progress progress)
      throws InterruptedException {
    return recorder.record(
        "get",
        path,
        call,
        (context, entry) -> {
          entry.setIntendedContent(noContent(call));
          ContentPreview preview = new ContentPreview();
          var download = new FileDownload(resources, Range.WHOLE, preview.wrap(to), context);
          FileDownload.Read read = download.get(path, from, progress);
          Content seen = Content.of(read.info(), read.sha256(), preview.text(), call.stale());
          entry.complete(read.appliedIndex(), seen);
          return read.info();
        });
  }

  /**
   * Like {@link #get}, for a part of a file. It stops at the end of the file. The node verifies
   * blocks of 64 KiB, and the client verifies each frame, but not the checksum of the whole file.
   */
  public FileInfo getRange(
      String path,
      Range range,
      OutputStream to,
      Optional<NodeId> from,
      Call call,
      Progress progress)
      throws InterruptedException {
    return recorder.record(
        "getRange",
        path,
        call,
        (context, entry) -> {
          entry.setIntendedContent(noContent(call));
          var read = new FileDownload(resources, range, to, context).get(path, from, progress);
          entry.complete(read.appliedIndex(), noContent(call));
          return read.info();
        });
  }

  /**
   * Appends to an existing file, atomically. The new version has a SHA-256 only if the old one was
   * shorter than a chunk. Each chunk still has its checksum.
   *
   * @throws StoreException ETAG_MISMATCH if other clients changed the file during five attempts, or
   *     during one attempt that read more than 16 MiB from {@code from}
   */
  public FileInfo append(InputStream from, String path, Call call, Progress progress)
      throws InterruptedException {
    return upload("append", path, call, progress, (file, preview) -> file.append(from));
  }

  /**
   * Creates a folder.
   *
   * @param parents also creates missing parents, and accepts an existing folder
   */
  public FileInfo makeFolder(String path, boolean parents, Call call) throws InterruptedException {
    MakeFolder.Builder folder = MakeFolder.newBuilder().setPath(path).setParents(parents);
    return propose("makeFolder", path, Operation.newBuilder().setMakeFolder(folder), call);
  }

  /**
   * Removes a file or a folder.
   *
   * @param recursive also removes a folder that is not empty, with its content
   */
  public void remove(String path, boolean recursive, Call call) throws InterruptedException {
    Remove.Builder remove = Remove.newBuilder().setPath(path).setRecursive(recursive);
    propose("remove", path, Operation.newBuilder().setRemove(remove), call);
  }

  /**
   * Moves a file or a folder; no chunk moves.
   *
   * @param replace whether to replace an existing file at {@code to}
   */
  public void rename(String from, String to, boolean replace, Call call)
      throws InterruptedException {
    Rename.Builder rename = Rename.newBuilder().setFrom(from).setTo(to).setReplace(replace);
    propose("rename", from, Operation.newBuilder().setRename(rename), call);
  }

  /**
   * Sets the quota of a folder and its subfolders. A write or rename that exceeds it fails with a
   * definite QUOTA_EXCEEDED. Existing files stay.
   *
   * @param quota a quota without limits removes the quota
   */
  public FileInfo setQuota(String path, Quota quota, Call call) throws InterruptedException {
    SetQuota.Builder setQuota = SetQuota.newBuilder().setPath(path).setQuota(quota);
    return propose("setQuota", path, Operation.newBuilder().setSetQuota(setQuota), call);
  }

  /** Returns the metadata of a file or folder. */
  public StatResponse stat(String path, Call call) throws InterruptedException {
    return recorder.record(
        "stat",
        path,
        call,
        (context, entry) -> {
          entry.setIntendedContent(noContent(call));
          StatResponse response = reads.stat(path, context);
          entry.complete(response.getStamp().getAppliedIndex(), content(response.getInfo(), call));
          return response;
        });
  }

  /**
   * Lists a folder, sorted by name.
   *
   * @param after starts after this name; empty for the beginning
   * @param limit the maximum number of entries; 0 means 1000
   */
  public ListResponse list(String path, String after, int limit, Call call)
      throws InterruptedException {
    return recorder.record(
        "list",
        path,
        call,
        (context, entry) -> {
          ListResponse response = reads.list(path, after, limit, context);
          entry.complete(response.getStamp().getAppliedIndex(), noContent(call));
          return response;
        });
  }

  /** Returns the chunks of a file and the nodes that store them. */
  public ManifestResponse manifest(String path, Call call) throws InterruptedException {
    return recorder.record(
        "manifest",
        path,
        call,
        (context, entry) -> {
          entry.setIntendedContent(noContent(call));
          ManifestResponse response = reads.manifest(path, context);
          FileInfo info = response.getManifest().getInfo();
          entry.complete(response.getStamp().getAppliedIndex(), content(info, call));
          return response;
        });
  }

  /**
   * The counters of hedged reads.
   *
   * @param reads all reads of chunks or parts of chunks
   * @param hedges the reads that also went to a second replica, because the first was slow
   * @param won the reads in which the second replica replied first
   */
  public record Hedged(long reads, long hedges, long won) {}

  public Hedged hedged() {
    Hedging.Counts counts = resources.hedging().counts();
    return new Hedged(counts.reads(), counts.hedges(), counts.won());
  }

  /** Returns the newest 64 unsettled operations with an unknown outcome, oldest first. */
  public List<OpenQuestion> openQuestions() {
    return unknownOperations.all().stream()
        .map(open -> new OpenQuestion(open.stamped(), open.why()))
        .toList();
  }

  /**
   * Resends an operation with its original ids. If it has happened, this returns the original
   * result. If not, it happens now, unless a newer write of this client has an overlapping path:
   * then it fails with STALE_FENCE. It happens at most once.
   *
   * @throws StoreException definite if it did not happen; otherwise it still may have happened
   */
  public OperationResult settle(OpenQuestion question, Call call) throws InterruptedException {
    return recorder.record(
        "settle",
        UnknownOperations.path(question.operation()),
        call,
        (context, entry) -> {
          try {
            SentWrite write = unknownOperations.write(question.operation());
            OperationResult result =
                updates.settle(question.operation(), write, context).getResult();
            unknownOperations.remove(question.operation());
            return result;
          } catch (DefiniteFailure e) {
            unknownOperations.remove(question.operation()); // a definite failure settles it too
            throw FileUpload.explainInline(question.operation(), e);
          }
        });
  }

  private FileInfo propose(String kind, String path, Operation.Builder operation, Call call)
      throws InterruptedException {
    // Only a rename has a value in the history: its new path.
    Content content = new Content(operation.getRename().getTo(), 0, "", false);
    return recorder.record(
        kind,
        path,
        call,
        (context, entry) -> {
          entry.setIntendedContent(content);
          var response = updates.propose(operation.build(), context);
          entry.complete(response.getIndex(), content);
          return response.getResult().getFile();
        });
  }

  private interface Upload {
    FileUpload.Written run(FileUpload file, ContentPreview preview) throws InterruptedException;
  }

  private FileInfo upload(String kind, String path, Call call, Progress progress, Upload upload)
      throws InterruptedException {
    ContentPreview preview = new ContentPreview();
    FileInfo uncommitted = FileInfo.getDefaultInstance();
    return recorder.record(
        kind,
        path,
        call,
        (context, entry) -> {
          Consumer<ByteString> beforeCommit =
              sha256 ->
                  entry.setIntendedContent(Content.of(uncommitted, sha256, preview.text(), false));
          var file = new FileUpload(resources, updates, path, context, progress, beforeCommit);
          FileUpload.Written written = upload.run(file, preview);
          Content content = Content.of(written.info(), written.sha256(), preview.text(), false);
          entry.complete(written.index(), content);
          entry.setChunkTime(written.chunkTime());
          progress.sentChunksIn(written.chunkTime());
          return written.info();
        });
  }

  private static Content noContent(Call call) {
    return new Content("", 0, "", call.stale());
  }

  /** Returns the content of a file as its metadata describes it. */
  private static Content content(FileInfo info, Call call) {
    return Content.of(info, info.getSha256(), "", call.stale());
  }

  /** Cancels running transfers. Sessions expire on the server. */
  @Override
  public void close() {
    resources.latencies().close();
    resources.workers().shutdownNow();
  }
}
