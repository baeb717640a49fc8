// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.proto.Failure;
import sandstore.proto.FileHistory;
import sandstore.proto.Manifest;
import sandstore.proto.ManifestRequest;
import sandstore.proto.OwnersResponse;
import sandstore.proto.UsageResponse;
import sandstore.proto.VersionsRequest;
import sandstore.proto.VersionsResponse;
import sandstore.wire.DefiniteFailure;

/** Reads older versions, the owners of chunks, and what files take. It changes nothing. */
public final class VersionQueries {
  /** A page ends after the file that passes this size; half the limit of a message. */
  private static final int PAGE_BYTES = 1 << 20;

  private static final int MAX_OWNERS = 100;

  private final FolderTree tree;
  private final VersionTable versions;
  private final LaggingFiles lagging;
  private final ChunkRecords chunks;

  VersionQueries(
      FolderTree tree, VersionTable versions, LaggingFiles lagging, ChunkRecords chunks) {
    this.lagging = lagging;
    this.tree = tree;
    this.versions = versions;
    this.chunks = chunks;
  }

  /** Lists the chunks of the version that the request names; NOT_FOUND if it is not kept. */
  public Manifest manifest(ManifestRequest request) {
    CheckedPath path = CheckedPath.parse(request.getPath());
    if (request.getBucketDepth() != 0) {
      var unused = ObjectLocation.of(tree, request.getPath(), request.getBucketDepth());
    }
    String key = VersionTable.key(path);
    if (request.getNullVersion()) {
      long id = new NullVersion(tree, versions, path).forReading();
      if (id == 0) {
        throw new DefiniteFailure(Failure.Code.NOT_FOUND, path + " has no version null");
      }
      return manifest(request.toBuilder().clearNullVersion().setEtag(id).build());
    }
    if (request.getEtag() != 0
        && versions.of(key).stream().anyMatch(v -> v.removedIndex() == request.getEtag())) {
      throw removed(path + " was removed by that entry", request.getEtag(), false);
    }
    FileVersion file =
        Stream.concat(
                Stream.ofNullable(VersionTable.current(tree, key)),
                versions.readable(key).stream().map(OlderVersion::file))
            .filter(f ->
                request.getEtag() == 0
                    ? f.version() == request.getVersion()
                    : f.etag() == request.getEtag())
            .findFirst()
            .or(() -> safe(key).filter(safe -> safe.version() == request.getVersion()))
            .orElseThrow(() ->
                new DefiniteFailure(
                    Failure.Code.NOT_FOUND,
                    path
                        + " has no version "
                        + (request.getEtag() == 0
                            ? Long.toString(request.getVersion())
                            : "with etag " + request.getEtag())));
    return chunks.manifest(tree.described(path, file), file);
  }

  private Optional<FileVersion> safe(String key) {
    return Optional.ofNullable(VersionTable.current(tree, key))
        .map(file -> lagging.safe(file.id()));
  }

  /** A NOT_FOUND that names the entry that removed the file. */
  static DefiniteFailure removed(String message, long index, boolean nullVersion) {
    return new DefiniteFailure(
        Failure.newBuilder()
            .setCode(Failure.Code.NOT_FOUND)
            .setMessage(message)
            .setEtag(index)
            .setNullVersion(nullVersion)
            .build());
  }

  /** Lists one page of the files that have older versions. A file is listed also without any. */
  public VersionsResponse list(VersionsRequest request) {
    CheckedPath path = CheckedPath.parse(request.getPath());
    VersionsResponse.Builder page = VersionsResponse.newBuilder();
    if (request.getAfter().isEmpty()
        && (tree.find(path) instanceof FileVersion
            || !versions.readable(VersionTable.key(path)).isEmpty())
        && versions.of(path.toString()).isEmpty()) {
      page.addFiles(history(VersionTable.key(path), request));
    }
    long bytes = 0;
    for (String key : VersionTable.within(versions.files(), path, request.getAfter())) {
      if (bytes > PAGE_BYTES) {
        return page.setMore(true).build();
      }
      FileHistory history = history(key, request);
      bytes += history.getSerializedSize();
      if (history.getVersionsCount() > 0) {
        page.addFiles(history);
      }
    }
    return page.build();
  }

  private FileHistory history(String key, VersionsRequest request) {
    FileHistory.Builder history = FileHistory.newBuilder().setPath(key);
    FileVersion current = VersionTable.current(tree, key);
    if (current != null) {
      history
          .addVersionsBuilder()
          .setInfo(current.listed(request.getAttributesList()))
          .setCurrent(true);
    }
    for (OlderVersion older : versions.readable(key)) {
      history.addVersions(older.toProto(request.getAttributesList()));
    }
    safe(key).ifPresent(file -> history.setSafe(file.listed(List.of())));
    return history.build();
  }

  /** Counts what a file or folder takes. Except for the root, this visits each of its chunks. */
  public UsageResponse usage(String text) {
    CheckedPath path = CheckedPath.parse(text);
    Inode inode = tree.require(path);
    UsageResponse.Builder usage =
        UsageResponse.newBuilder().setFiles(inode.files()).setFileBytes(inode.bytes());
    List<FileVersion> older =
        versions.filesWithin(path).stream()
            .flatMap(key -> versions.readable(key).stream())
            .map(OlderVersion::file)
            .toList();
    usage.setOlderVersions(older.size()).setOlderBytes(versions.bytesBelow(path));
    if (path.isRoot()) {
      ReplicaCounts counts = chunks.owned().replicaCounts();
      return usage
          .setStoredBytes(counts.bytes(node -> true))
          .setCodedChunks(counts.chunks(list -> list.redundancy().isCoded()))
          .build();
    }
    Set<ChunkName> shared = new HashSet<>();
    Consumer<FileVersion> count =
        file -> {
          for (PlacedChunk chunk : chunks.current(file.chunks())) {
            if (chunks.owners().of(chunk.name()) == 1 || shared.add(chunk.name())) {
              usage.setStoredBytes(
                  usage.getStoredBytes() + (long) chunk.bytesOnNode() * chunk.nodes().size());
              usage.setCodedChunks(usage.getCodedChunks() + (chunk.redundancy().isCoded() ? 1 : 0));
            }
          }
        };
    FolderTree.forEachFile(
        inode,
        count.andThen(file -> Optional.ofNullable(lagging.safe(file.id())).ifPresent(count)));
    older.forEach(count);
    return usage.build();
  }

  /** Finds the owners of a file's chunks. If one is shared, this visits all files. */
  public OwnersResponse owners(String text) {
    CheckedPath path = CheckedPath.parse(text);
    FileVersion file = tree.requireFile(path);
    Set<ChunkName> names =
        file.chunks().stream().map(PlacedChunk::name).collect(Collectors.toSet());
    OwnersResponse.Builder owners = OwnersResponse.newBuilder();
    if (names.stream().allMatch(name -> chunks.owners().of(name) == 1)) {
      addOwner(owners, names, path.toString(), file, 0);
      return owners.build();
    }
    FolderTree.forEachPath(
        CheckedPath.ROOT,
        tree.root(),
        (at, other) -> addOwner(owners, names, at.toString(), other, 0));
    versions
        .files()
        .forEach((key, history) ->
            history
                .versions()
                .forEach(v -> addOwner(owners, names, key, v.file(), v.file().version())));
    return owners.build();
  }

  private static void addOwner(
      OwnersResponse.Builder owners,
      Set<ChunkName> names,
      String path,
      FileVersion file,
      long olderVersion) {
    long shared = file.chunks().stream().filter(chunk -> names.contains(chunk.name())).count();
    if (shared == 0) {
      return;
    }
    if (olderVersion == 0) {
      owners.setFiles(owners.getFiles() + 1);
    } else {
      owners.setOlderVersions(owners.getOlderVersions() + 1);
    }
    if (owners.getOwnersCount() < MAX_OWNERS) {
      owners.addOwnersBuilder().setPath(path).setOlderVersion(olderVersion).setChunks((int) shared);
    }
  }
}
