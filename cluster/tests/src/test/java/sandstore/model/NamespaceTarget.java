// SPDX-License-Identifier: Apache-2.0
package sandstore.model;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.client.PolicyClient;
import sandstore.lab.chaos.model.ModelBytes;
import sandstore.lab.chaos.model.ModelStep;
import sandstore.lab.chaos.model.ModelTarget;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.NamespaceCodec;
import sandstore.proto.Attribute;
import sandstore.proto.ChunkId;
import sandstore.proto.CommitFile;
import sandstore.proto.Failure;
import sandstore.proto.FileHistory;
import sandstore.proto.FileInfo;
import sandstore.proto.JoinFiles;
import sandstore.proto.ListObjectsRequest;
import sandstore.proto.ListObjectsResponse;
import sandstore.proto.ListedObject;
import sandstore.proto.ListedVersion;
import sandstore.proto.MakeFolder;
import sandstore.proto.Manifest;
import sandstore.proto.ManifestRequest;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;
import sandstore.proto.Places;
import sandstore.proto.Policy;
import sandstore.proto.Remove;
import sandstore.proto.RemoveObjects;
import sandstore.proto.RemoveVersions;
import sandstore.proto.ReplaceReplicas;
import sandstore.proto.SetBucketAttribute;
import sandstore.proto.SetPolicy;
import sandstore.proto.VersionsRequest;
import sandstore.wire.ChangedPaths;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.SiteGroups;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.PackedChunkList;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.object.ObjectKeys;

/**
 * A node's state machine in memory. It sends the entries of a client, and keeps chunks in a map.
 */
final class NamespaceTarget implements ModelTarget {
  static final String BUCKET = "/model";
  static final int CHUNK_SIZE = 64 << 10;
  private static final SiteGroups THREE_SITES =
      new SiteGroups(
          Stream.of(List.of(1, 4), List.of(2, 5), List.of(3))
              .map(nodes -> Places.newBuilder().addAllNodes(nodes).build())
              .toList());

  private final Map<ChunkId, ModelBytes> disk = new HashMap<>();
  private final int format;
  private Namespace namespace = Namespace.EMPTY;
  private long uploads;
  private final SiteGroups sites;

  /** Sees each entry of a step before it is applied. */
  Consumer<Operation> beforeEntry = entry -> {};

  /** With format 0, the entries are those of format 3. */
  NamespaceTarget(int format, boolean inSites) {
    sites = inSites ? THREE_SITES : SiteGroups.NONE;
    this.format = format;
    Operation.Builder open = Operation.newBuilder();
    open.getOpenSessionBuilder().setClient("model").setTimeoutMillis(600_000);
    namespace = namespace.apply(open.build(), 1).next();
    apply(Operation.newBuilder().setMakeFolder(MakeFolder.newBuilder().setPath(BUCKET)));
  }

  @Override
  public boolean alwaysShares() {
    return sites.isEmpty();
  }

  @Override
  public boolean hasBucketFormat() {
    return format >= ObjectKeys.BUCKET_FORMAT;
  }

  @Override
  public boolean admits(String bucket, String origin) {
    return stat(bucket).getBucket().getAttributesList().stream()
        .anyMatch(a -> a.getName().equals("cors") && a.getValue().contains(">" + origin + "<"));
  }

  /** The model asks only for numbers above those of all older versions. */
  @Override
  public boolean mayHaveSafeVersion(String key, long number) {
    try {
      return manifest(key, number).getInfo().getVersion() == number;
    } catch (DefiniteFailure noSuchVersion) {
      return false;
    }
  }

  boolean lags() {
    return namespace.replicaCounts().chunks(list -> list.lags(sites)) > 0;
  }

  /** Copies each lagging chunk to a second site, as repair does. */
  void catchUp() {
    namespace.forEachChunk(chunk -> {
      if (chunk.list().lags(sites) && namespace.isReferenced(chunk.name().toProto())) {
        apply(
            Operation.newBuilder()
                .setReplaceReplicas(
                    ReplaceReplicas.newBuilder().setId(chunk.name().toProto()).addAdd("node2")));
      }
    });
  }

  /** Goes on from a snapshot. */
  void reload() throws IOException {
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    NamespaceCodec.write(namespace, snapshot);
    namespace = NamespaceCodec.read(new ByteArrayInputStream(snapshot.toByteArray()));
  }

  /** The chunks that the state machine lists. */
  Set<ChunkId> listedChunks() {
    Set<ChunkId> ids = new HashSet<>();
    namespace.forEachChunk(chunk -> ids.add(chunk.toProto().getId()));
    return ids;
  }

  /** The committed chunks that it has not reported as garbage. */
  Set<ChunkId> storedChunks() {
    return disk.keySet();
  }

  Namespace namespace() {
    return namespace;
  }

  /**
   * Returns the entry with which a step would change the bucket, in a session of its own. The entry
   * is not applied. Empty if the step is refused before it has one.
   */
  Optional<Operation> lose(ModelStep step) throws InterruptedException {
    Namespace before = namespace;
    Map<ChunkId, ModelBytes> stored = Map.copyOf(disk);
    List<Operation> entries = new ArrayList<>();
    beforeEntry =
        entry -> {
          if (ChangedPaths.of(entry).prefixes().stream().anyMatch(p -> p.startsWith(BUCKET))) {
            entries.add(entry);
            throw new UnknownOutcome(Failure.Code.TIMEOUT, "the entry is lost");
          }
        };
    try {
      var unused = runOnce(step, ModelBytes.of(Long.MAX_VALUE, step.number()), 1);
    } catch (StoreException ended) {
      // The entry is lost, or the step has none.
    }
    beforeEntry = entry -> {};
    namespace = before;
    disk.clear();
    disk.putAll(stored);
    Operation.Builder open = Operation.newBuilder();
    open.getOpenSessionBuilder().setClient("late");
    long session = deliver(open.build()).getSession();
    return entries.stream().findFirst().map(entry -> stamped(entry.toBuilder(), session, 1));
  }

  private Operation stamped(Operation.Builder entry, long session, long sequence) {
    return entry
        .setSession(session)
        .setSequence(sequence)
        .setAcknowledgedBelow(sequence)
        .setAtMillis(namespace.lastIndex() + 1)
        .setFormat(format)
        .clearSites()
        .addAllSites(sites.sites())
        .build();
  }

  /** Applies an entry that has its ids. */
  OperationResult deliver(Operation entry) {
    Namespace.Step step = namespace.apply(entry, namespace.lastIndex() + 1);
    namespace = step.next();
    for (Namespace.Effect effect : step.effects()) {
      if (effect instanceof Namespace.Effect.Garbage garbage) {
        garbage.chunks().forEach(disk::remove);
      }
    }
    return step.result();
  }

  private FileInfo apply(Operation.Builder entry) {
    beforeEntry.accept(entry.build());
    OperationResult result = deliver(stamped(entry, 1, namespace.lastIndex() + 1));
    if (result.hasFailure()) {
      throw new DefiniteFailure(result.getFailure());
    }
    return result.getFile();
  }

  @Override
  public FileInfo run(ModelStep step, ModelBytes bytes, long id) throws InterruptedException {
    try {
      return runOnce(step, bytes, id);
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.INSUFFICIENT_REPLICAS && e.code() != Failure.Code.VERSION_GONE) {
        throw e;
      }
      catchUp();
      return runOnce(step, bytes, id);
    }
  }

  private FileInfo runOnce(ModelStep step, ModelBytes bytes, long id) throws InterruptedException {
    String path = step.path();
    return switch (step.kind()) {
      case PUT, S3_PUT, S3_FORM -> put(path, step.kind().isS3() ? 1 : 0, bytes);
      case APPEND -> append(path, bytes);
      case CONVERT -> convert(path);
      case S3_DELETE -> delete(Operation.newBuilder().setRemove(removal(path)));
      case S3_DELETE_VERSION ->
          delete(
              Operation.newBuilder()
                  .setRemoveVersions(
                      RemoveVersions.newBuilder()
                          .setPath(path)
                          .setBucketDepth(1)
                          .setId(id)
                          .setNullVersion(id == 0)));
      case S3_DELETE_TWO -> {
        var both = RemoveObjects.newBuilder();
        List.of(path, step.to()).forEach(key -> both.addRemovalsBuilder().setRemove(removal(key)));
        yield apply(Operation.newBuilder().setRemoveObjects(both));
      }
      case S3_COPY -> copy(path, step.to());
      case S3_UPLOAD -> upload(path, bytes);
      case S3_SUSPEND -> {
        int kept = namespace.policy(path).versions();
        var policy = Policy.newBuilder().setVersions(kept == 0 ? StoragePolicy.MAX_VERSIONS : kept);
        yield apply(
            Operation.newBuilder()
                .setSetPolicy(
                    SetPolicy.newBuilder().setPath(path).setChanges(policy).setSuspend(true)));
      }
      case S3_TAG -> setAttribute(path, "tags", "<Value>" + step.number() + "</Value>");
      case S3_CORS ->
          setAttribute(
              path,
              "cors",
              "<AllowedOrigin>" + ModelStep.origin(step.number()) + "</AllowedOrigin>");
      case S3_CORS_OFF -> setAttribute(path, "cors", "");
      default -> apply(step.operation());
    };
  }

  private FileInfo setAttribute(String bucket, String name, String value) {
    var attribute = Attribute.newBuilder().setName(name).setValue(value);
    return apply(
        Operation.newBuilder()
            .setSetBucketAttribute(
                SetBucketAttribute.newBuilder().setPath(bucket).setAttribute(attribute)));
  }

  private static Remove.Builder removal(String path) {
    return Remove.newBuilder().setPath(path).setBucketDepth(1).setMarksAbsent(true);
  }

  private FileInfo copy(String from, String to) {
    Manifest source;
    try {
      source = unpacked(namespace.manifest(namespace.resolve(from, 1)));
    } catch (DefiniteFailure e) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "NoSuchKey", e);
    }
    if (from.equals(to)) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "a copy onto itself");
    }
    return join(to, "", List.of(source.getInfo()), read(source));
  }

  /** Stores one part for each chunk, in the form of the object. */
  private FileInfo upload(String path, ModelBytes bytes) {
    String folder = ObjectKeys.UPLOADS + BUCKET;
    apply(
        Operation.newBuilder()
            .setMakeFolder(MakeFolder.newBuilder().setPath(folder).setParents(true)));
    StoragePolicy form = namespace.policy(path).withoutVersions();
    int size = form.chunkSize() == 0 ? CHUNK_SIZE : form.chunkSize();
    List<FileInfo> parts = new ArrayList<>();
    for (int at = 0; at == 0 || at < bytes.length(); at += size) {
      FileInfo part =
          commit(CommitFile.newBuilder().setPath(folder + "/" + at), bytes.slice(at, size), form);
      parts.add(part.toBuilder().setPath("/" + at).build());
    }
    catchUp();
    try {
      return join(path, folder, parts, bytes);
    } finally {
      apply(
          Operation.newBuilder().setRemove(Remove.newBuilder().setPath(folder).setRecursive(true)));
    }
  }

  /** Stores the bytes again if the chunks do not fit, as the S3 server does. */
  private FileInfo join(String path, String prefix, List<FileInfo> sources, ModelBytes bytes) {
    var unused = namespace.beforePut(path, 1, bytes.length());
    var join = JoinFiles.newBuilder().setPath(path).setBucketDepth(1).setPrefix(prefix);
    sources.forEach(
        source -> join.addSourcesBuilder().setPath(source.getPath()).setEtag(source.getEtag()));
    try {
      return apply(Operation.newBuilder().setJoinFiles(join));
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.UNSUPPORTED) {
        throw e;
      }
      return put(path, 1, bytes);
    }
  }

  private FileInfo delete(Operation.Builder entry) {
    try {
      return apply(entry);
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.NOT_FOUND) {
        throw e;
      }
      return FileInfo.getDefaultInstance();
    }
  }

  /** The check before the upload must refuse exactly what the commit would. */
  private FileInfo put(String path, int bucketDepth, ModelBytes bytes) {
    var unused = namespace.beforePut(path, bucketDepth, bytes.length());
    try {
      return commit(
          CommitFile.newBuilder().setPath(path).setBucketDepth(bucketDepth),
          bytes,
          namespace.policy(path));
    } catch (DefiniteFailure e) {
      throw new IllegalStateException("refused only after the upload: " + e.getMessage(), e);
    }
  }

  private FileInfo append(String path, ModelBytes bytes) {
    Manifest old = unpacked(namespace.manifest(path));
    FileInfo info = old.getInfo();
    var commit = CommitFile.newBuilder().setPath(path).setIfEtag(info.getEtag());
    old.getChunksList().stream()
        .filter(chunk -> ChunkRefs.plainLength(chunk) == info.getChunkSize())
        .forEach(commit::addChunks);
    return commit(
        commit,
        read(old).plus(bytes),
        info.getLength() == 0 ? namespace.policy(path) : StoragePolicy.of(info.getPolicy()));
  }

  private FileInfo convert(String folder) throws InterruptedException {
    for (FileInfo file : walk(folder)) {
      String path = file.getPath();
      if (PolicyClient.differs(file, namespace.policy(path))) {
        commit(
            CommitFile.newBuilder().setPath(path).setConvert(true).setIfEtag(file.getEtag()),
            read(unpacked(namespace.manifest(path))),
            namespace.policy(path));
      } else if (!file.getSha256().isEmpty()
          && namespace.equalFiles().count(path, file.getLength(), file.getSha256()) > 1) {
        propose(
            CommitFile.newBuilder()
                .setPath(path)
                .setConvert(true)
                .setOnlyShared(true)
                .setIfEtag(file.getEtag())
                .setLength(file.getLength())
                .setSha256(file.getSha256())
                .setPolicy(file.getPolicy()));
      }
    }
    return FileInfo.getDefaultInstance();
  }

  /** Adds the chunks that the commit does not have yet. */
  private FileInfo commit(CommitFile.Builder commit, ModelBytes bytes, StoragePolicy policy) {
    int size = policy.chunkSize() == 0 ? CHUNK_SIZE : policy.chunkSize();
    String upload = HexFormat.of().toHexDigits(++uploads);
    if (commit.getChunksCount() == 0) {
      commit.setSha256(
          ByteString.copyFrom(Hashing.sha256().hashUnencodedChars(bytes.toString()).asBytes()));
    }
    Map<ChunkId, ModelBytes> written = new HashMap<>();
    for (int i = commit.getChunksCount(); i * size < bytes.length(); i++) {
      ModelBytes part = bytes.slice(i * size, size);
      ChunkId id = ChunkKey.parse(upload + "-" + i + "-0").toProto();
      var chunk = commit.addChunksBuilder().setId(id).setLength(part.length());
      if (policy.compress() && part.length() > 100) {
        chunk.setPlain(part.length()).setLength(part.length() / 2);
      }
      Redundancy form = policy.redundancy().forLength(chunk.getLength());
      chunk.setData(form.data()).setParity(form.parity());
      IntStream.rangeClosed(1, form.nodes(3)).forEach(node -> chunk.addReplicas("node" + node));
      if (form.isDefault() && !commit.getConvert() && namespace.isAsync(commit.getPath())) {
        chunk.clearReplicas().addReplicas("node1").addReplicas("node4");
      }
      written.put(id, part);
    }
    if (bytes.length() > 0) {
      commit.setLength(bytes.length()).setChunkSize(size).setPolicy(policy.toProto());
    }
    disk.putAll(written);
    try {
      return propose(commit);
    } catch (DefiniteFailure e) {
      disk.keySet().removeAll(written.keySet());
      throw e;
    }
  }

  /** Names an equal file first, as the leader does. */
  private FileInfo propose(CommitFile.Builder commit) {
    namespace
        .equalFiles()
        .candidates(commit.build(), 1)
        .forEach(equal -> commit.setShares(equal.id()));
    return apply(Operation.newBuilder().setCommitFile(commit));
  }

  private ModelBytes read(Manifest version) {
    return version.getChunksList().stream()
        .map(chunk -> disk.getOrDefault(chunk.getId(), ModelBytes.EMPTY))
        .reduce(ModelBytes.EMPTY, ModelBytes::plus);
  }

  private static Manifest unpacked(Manifest manifest) {
    return PackedChunkList.unpacked(manifest);
  }

  @Override
  public FileInfo stat(String path) {
    return namespace.stat(path);
  }

  @Override
  public List<FileInfo> list(String folder) {
    return namespace.list(folder, "", 0);
  }

  @Override
  public List<FileHistory> histories(String folder) {
    return namespace
        .versionQueries()
        .list(VersionsRequest.newBuilder().setPath(folder).build())
        .getFilesList();
  }

  @Override
  public List<Listed> versions(String bucket) {
    List<Listed> all = new ArrayList<>();
    var request = ListObjectsRequest.newBuilder().setBucket(bucket).setVersions(true).setLimit(7);
    ListObjectsResponse page;
    do {
      page = namespace.listObjects(request.build());
      for (ListedObject object : page.getObjectsList()) {
        request.setAfter(object.getKey());
        String key = bucket + "/" + object.getKey();
        int first = all.size();
        for (ListedVersion version : object.getVersionsList()) {
          if (version.getRemovedIndex() != 0) {
            all.add(
                new Listed(
                    key, id(object, version.getRemovedIndex()), true, all.size() == first, 0));
          }
          if (version.hasInfo()) {
            all.add(
                new Listed(
                    key,
                    id(object, version.getInfo().getEtag()),
                    false,
                    version.getCurrent(),
                    version.getInfo().getLength()));
          }
        }
      }
    } while (page.getMore());
    return all;
  }

  private long id(ListedObject object, long number) {
    return hasBucketFormat() && number == object.getNullId() ? 0 : number;
  }

  @Override
  public Manifest manifest(String key, long number) {
    return unpacked(
        namespace
            .versionQueries()
            .manifest(ManifestRequest.newBuilder().setPath(key).setVersion(number).build()));
  }

  @Override
  public boolean holds(Manifest version, ModelBytes bytes) {
    return read(version).equals(bytes);
  }
}
