package sandstore.node.metadata;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.MemberEntry;
import sandstore.proto.SnapshotAnswer;
import sandstore.proto.SnapshotDraining;
import sandstore.proto.SnapshotFile;
import sandstore.proto.SnapshotFolder;
import sandstore.proto.SnapshotGarbage;
import sandstore.proto.SnapshotHeader;
import sandstore.proto.SnapshotLagging;
import sandstore.proto.SnapshotRecord;
import sandstore.proto.SnapshotRemovedFolder;
import sandstore.proto.SnapshotSession;
import sandstore.proto.SnapshotVersion;
import sandstore.wire.chunk.StoragePolicy;

/** Walks a namespace and writes one record for each thing in it. */
final class SnapshotWriter {
  private static final int MARKS_PER_RECORD = 1000;

  private final MessageFrames.Writer out;
  private ChunkRecords chunks = ChunkRecords.EMPTY;

  SnapshotWriter(MessageFrames.Writer out) {
    this.out = out;
  }

  void write(Namespace namespace) throws IOException {
    chunks = namespace.chunks;
    out.write(header(namespace));
    writeEntries(namespace.tree.root(), 1);
    writeVersions(namespace.versions);
    for (LaggingFiles.Entry entry : namespace.lagging.byId().values()) {
      writeLagging(entry);
    }
    GarbageMarks garbage = namespace.chunks.garbage();
    writeGarbage(garbage.old(), true);
    writeGarbage(garbage.young(), false);
    if (!chunks.draining().isEmpty()) {
      out.write(SnapshotRecord.newBuilder().setDraining(draining()).build());
    }
    for (ClientSession session : namespace.sessions.byId().values()) {
      writeSession(session);
    }
    for (MemberEntry member : namespace.members().all()) {
      out.write(SnapshotRecord.newBuilder().setMember(member).build());
    }
    out.end();
  }

  private static SnapshotHeader header(Namespace namespace) {
    SnapshotHeader.Builder header = SnapshotHeader.newBuilder();
    StoragePolicy policy = namespace.tree.root().policy();
    return (policy == null ? header : header.setRootPolicy(policy.toProto()))
        .setLastIndex(namespace.lastIndex())
        .setLastAtMillis(namespace.lastAtMillis())
        .setNextInode(namespace.nextInode)
        .setFiles(namespace.files())
        .setFolders(namespace.folders())
        .setChunks(namespace.chunks())
        .setYoungSinceMillis(namespace.chunks.garbage().youngSinceMillis())
        .setStateHash(namespace.stateHash())
        .setRootQuota(namespace.tree.root().limits().toProto())
        .build();
  }

  private void writeEntries(Folder folder, int depth) throws IOException {
    for (FolderPage page : folder.entries().pages()) {
      for (int i = 0; i < page.size(); i++) {
        byte[] packed = page.packed(i);
        if (packed != null) {
          writeFile(page.name(i), packed, depth);
        } else if (page.child(i) instanceof Folder child) {
          writeFolder(page.name(i), child, depth);
          writeEntries(child, depth + 1);
        }
      }
    }
  }

  private void writeFolder(String name, Folder folder, int depth) throws IOException {
    SnapshotFolder.Builder record = folder.toProto().setDepth(depth).setName(name);
    out.write(SnapshotRecord.newBuilder().setFolder(record).build());
  }

  /** Writes the stored record with the current replicas, which only the chunk table knows. */
  private void writeFile(String name, byte[] packed, int depth) throws IOException {
    FileVersion file = FileVersion.unpacked(packed);
    byte[] current =
        chunks.haveMoved(file.chunks()) ? file.on(chunks.current(file.chunks())).packed() : packed;
    SnapshotFile.Builder record = SnapshotFile.newBuilder();
    record.setDepth(depth).setName(name);
    record.setFile(UnsafeByteOperations.unsafeWrap(current));
    out.write(SnapshotRecord.newBuilder().setFile(record).build());
  }

  private void writeVersions(VersionTable versions) throws IOException {
    for (var history : versions.files().entrySet()) {
      for (OlderVersion older : Lists.reverse(history.getValue().versions())) {

        SnapshotVersion.Builder record = SnapshotVersion.newBuilder().setPath(history.getKey());
        record.setFile(withCurrentReplicas(older.file()));
        record.setRemovedIndex(older.removedIndex()).setRemovedMillis(older.removedMillis());
        out.write(SnapshotRecord.newBuilder().setVersion(record).build());
      }
    }
    for (var removed : versions.folders().entrySet()) {
      SnapshotRemovedFolder.Builder record =
          SnapshotRemovedFolder.newBuilder().setPath(removed.getKey());
      record
          .setFolder(removed.getValue().folder().toProto())
          .setRemovedIndex(removed.getValue().index());
      out.write(SnapshotRecord.newBuilder().setRemovedFolder(record).build());
    }
  }

  private void writeLagging(LaggingFiles.Entry entry) throws IOException {
    var record =
        SnapshotLagging.newBuilder()
            .setCurrent(withCurrentReplicas(entry.current()))
            .setPosition(entry.position())
            .setSinceMillis(entry.sinceMillis());
    if (entry.safe() != null) {
      record.setSafe(withCurrentReplicas(entry.safe().file()));
    }
    out.write(SnapshotRecord.newBuilder().setLagging(record).build());
  }

  private ByteString withCurrentReplicas(FileVersion file) {
    return UnsafeByteOperations.unsafeWrap(file.on(chunks.current(file.chunks())).packed());
  }

  private SnapshotDraining.Builder draining() {
    SnapshotDraining.Builder record = SnapshotDraining.newBuilder();
    chunks.draining().forEach(node -> record.addNodes(node.name()));
    return record;
  }

  private void writeGarbage(Iterable<ChunkName> marks, boolean old) throws IOException {
    SnapshotGarbage.Builder record = SnapshotGarbage.newBuilder().setOld(old);
    for (ChunkName name : marks) {
      record.addIds(name.toProto());
      if (record.getIdsCount() == MARKS_PER_RECORD) {
        out.write(SnapshotRecord.newBuilder().setGarbage(record).build());
        record.clearIds();
      }
    }
    if (record.getIdsCount() > 0) {
      out.write(SnapshotRecord.newBuilder().setGarbage(record).build());
    }
  }

  private void writeSession(ClientSession session) throws IOException {
    SnapshotSession.Builder record = SnapshotSession.newBuilder();
    record.setId(session.id()).setClient(session.client());
    record.setTimeoutMillis(session.timeoutMillis()).setActiveMillis(session.activeMillis());
    record.setAcknowledgedBelow(session.acknowledgedBelow());
    for (var answer : session.answers().entrySet()) {
      record.addAnswers(
          SnapshotAnswer.newBuilder().setSequence(answer.getKey()).setResult(answer.getValue()));
    }
    out.write(SnapshotRecord.newBuilder().setSession(record).build());
  }
}
