package sandstore.node.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.ChunkId;
import sandstore.proto.OperationResult;
import sandstore.proto.SnapshotAnswer;
import sandstore.proto.SnapshotFile;
import sandstore.proto.SnapshotFolder;
import sandstore.proto.SnapshotGarbage;
import sandstore.proto.SnapshotHeader;
import sandstore.proto.SnapshotLagging;
import sandstore.proto.SnapshotRecord;
import sandstore.proto.SnapshotRemovedFolder;
import sandstore.proto.SnapshotSession;
import sandstore.proto.SnapshotVersion;
import sandstore.proto.StoredFile;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.StoragePolicy;

/**
 * Builds a namespace from records. A folder stays on the stack until a record arrives that is not
 * below it. Then the folder is added to its parent.
 */
final class SnapshotReader {
  /** A folder whose entries are still coming. */
  private record OpenFolder(String name, Folder folder) {}

  private final Deque<OpenFolder> open = new ArrayDeque<>();
  private final Map<String, Deque<OlderVersion>> older = new LinkedHashMap<>();
  private VersionTable versions = VersionTable.EMPTY;
  private LaggingFiles lagging = LaggingFiles.NONE;
  private ChunkSet young = ChunkSet.EMPTY;
  private ChunkSet old = ChunkSet.EMPTY;
  private TreePSet<NodeId> draining = TreePSet.empty();
  private SessionTable sessions = SessionTable.NONE;
  private MemberTable members = MemberTable.EMPTY;

  Namespace read(MessageFrames.Reader in) throws IOException {
    byte[] first = in.read();
    if (first == null) {
      throw new DamagedSnapshotException("the snapshot has no header");
    }
    try {
      SnapshotHeader header = SnapshotHeader.parseFrom(first);
      FolderLimits limits = FolderLimits.of(header.getRootQuota());
      StoragePolicy policy =
          header.hasRootPolicy() ? StoragePolicy.of(header.getRootPolicy()) : null;
      open.push(
          new OpenFolder(
              "", Folder.empty(FolderTree.ROOT_ID, 0).limited(limits).withPolicy(policy)));
      for (byte[] bytes = in.read(); bytes != null; bytes = in.read()) {
        add(SnapshotRecord.parseFrom(bytes));
      }
      closeDownTo(1);
      return check(header, build(header));
    } catch (InvalidProtocolBufferException | DefiniteFailure e) {
      throw new DamagedSnapshotException("a record cannot be read: " + e.getMessage(), e);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new DamagedSnapshotException("a record has a value that no node writes", e);
    }
  }

  private void add(SnapshotRecord record) throws IOException {
    switch (record.getKindCase()) {
      case FOLDER -> addFolder(record.getFolder());
      case FILE -> addFile(record.getFile());
      case VERSION -> addVersion(record.getVersion());
      case REMOVED_FOLDER -> {
        SnapshotRemovedFolder removed = record.getRemovedFolder();
        var folder =
            new VersionTable.RemovedFolder(
                Folder.of(removed.getFolder()), removed.getRemovedIndex());
        versions = versions.withFolder(removed.getPath(), folder);
      }
      case LAGGING -> addLagging(record.getLagging());
      case GARBAGE -> addGarbage(record.getGarbage());
      case SESSION -> addSession(record.getSession());
      case MEMBER -> members = members.with(record.getMember());
      case DRAINING -> {
        var nodes = record.getDraining().getNodesList().stream().map(PlacedChunk::node);
        draining = draining.plusAll(nodes.toList());
      }
      case KIND_NOT_SET -> throw new DamagedSnapshotException("a record of no known kind");
    }
  }

  private void addFolder(SnapshotFolder record) throws IOException {
    closeDownTo(record.getDepth());
    open.push(new OpenFolder(record.getName(), Folder.of(record)));
  }

  private void addVersion(SnapshotVersion record) throws IOException {
    OlderVersion version = OlderVersion.of(FileVersion.of(StoredFile.parseFrom(record.getFile())));
    older
        .computeIfAbsent(record.getPath(), path -> new ArrayDeque<>())
        .push(version.removed(record.getRemovedIndex(), record.getRemovedMillis()));
  }

  private void addLagging(SnapshotLagging record) throws IOException {
    lagging =
        lagging.plus(
            new LaggingFiles.Entry(
                FileVersion.of(StoredFile.parseFrom(record.getCurrent())),
                record.hasSafe()
                    ? OlderVersion.of(FileVersion.of(StoredFile.parseFrom(record.getSafe())))
                    : null,
                record.getPosition(),
                record.getSinceMillis()));
  }

  private void addFile(SnapshotFile record) throws IOException {
    closeDownTo(record.getDepth());
    put(record.getName(), FileVersion.of(StoredFile.parseFrom(record.getFile())));
  }

  private void put(String name, Inode child) {
    OpenFolder parent = open.pop();
    open.push(new OpenFolder(parent.name, parent.folder.with(name, child)));
  }

  /** Closes folders until one is open at each of the levels 1..depth. */
  private void closeDownTo(int depth) throws IOException {
    if (depth < 1 || depth > open.size()) {
      throw new DamagedSnapshotException("a record at depth " + depth + " has no folder");
    }
    while (open.size() > depth) {
      OpenFolder closed = open.pop();
      put(closed.name, closed.folder);
    }
  }

  private void addGarbage(SnapshotGarbage record) {
    for (ChunkId id : record.getIdsList()) {
      if (record.getOld()) {
        old = old.plus(ChunkName.of(id));
      } else {
        young = young.plus(ChunkName.of(id));
      }
    }
  }

  private void addSession(SnapshotSession record) {
    TreePMap<Long, OperationResult> answers = TreePMap.empty();
    for (SnapshotAnswer answer : record.getAnswersList()) {
      answers = answers.plus(answer.getSequence(), answer.getResult());
    }
    sessions =
        sessions.with(
            new ClientSession(
                record.getId(),
                record.getClient(),
                record.getTimeoutMillis(),
                record.getActiveMillis(),
                record.getAcknowledgedBelow(),
                answers));
  }

  private Namespace build(SnapshotHeader header) {
    FolderTree tree = FolderTree.of(open.pop().folder);
    GarbageMarks marks =
        new GarbageMarks(young, old, header.getYoungSinceMillis(), 0, 0).recomputed();
    older.forEach((path, all) -> versions = versions.with(path, List.copyOf(all), tree));
    return new Namespace(
        tree,
        versions,
        lagging,
        ChunkRecords.of(tree, versions, lagging, marks, draining),
        sessions,
        members,
        header.getNextInode(),
        header.getLastIndex(),
        header.getLastAtMillis());
  }

  private static Namespace check(SnapshotHeader header, Namespace read) throws IOException {
    if (read.stateHash() != header.getStateHash()
        || read.files() != header.getFiles()
        || read.folders() != header.getFolders()
        || read.chunks() != header.getChunks()) {
      throw new DamagedSnapshotException("the state that was read is not the one that was written");
    }
    return read;
  }
}
