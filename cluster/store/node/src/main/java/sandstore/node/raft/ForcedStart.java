// SPDX-License-Identifier: Apache-2.0
package sandstore.node.raft;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import sandstore.node.disk.Disk;
import sandstore.proto.ForcedConfiguration;
import sandstore.proto.Operation;
import sandstore.proto.RetireNode;

/**
 * Makes this node the only voter, before Raft starts. This is the node's part of {@code recover}.
 * It appends entries that no leader has proposed:
 *
 * <ol>
 *   <li>Empty entries replace the lost ones. Etags and session ids are log indexes, so a client
 *       must not meet an old index with a new meaning.
 *   <li>The lost members are retired, so that their generations never take part again.
 *   <li>The new configuration comes last. After a crash before it, the next start repeats the work.
 * </ol>
 */
record ForcedStart(RaftFiles files, PeerId self) {
  private static final int BATCH = 1_000;

  /** Follows the file, and deletes it. */
  void applyIfPresent(Disk disk, Path file) throws IOException {
    if (!disk.exists(file)) {
      return;
    }
    ForcedConfiguration forced = ForcedConfiguration.parseFrom(disk.readAll(file));
    // In a later term, the file is from an old copy of the folder.
    if (files.meta().getTerm() <= forced.getTerm()) {
      files.meta().setTermAndVotedFor(forced.getTerm(), PeerId.emptyPeer());
      dropLogBeforeSnapshot();
      appendEntries(forced);
    }
    disk.delete(file);
    disk.forceFolder(Objects.requireNonNull(file.getParent()));
  }

  /** A node can stop after it has installed a snapshot, and before it has dropped its old log. */
  private void dropLogBeforeSnapshot() throws IOException {
    SnapshotFile newest = files.snapshots().newest();
    if (newest != null
        && files.log().firstIndex() <= newest.index()
        && files.log().term(newest.index()) != newest.term()) {
      files.log().reset(newest.index() + 1);
    }
  }

  private void appendEntries(ForcedConfiguration forced) throws IOException {
    while (files.log().lastIndex() < forced.getUsedIndex()) {
      long count = Math.min(BATCH, forced.getUsedIndex() - files.log().lastIndex());
      append(
          Stream.generate(() -> new LogEntry(EntryType.ENTRY_TYPE_NO_OP)).limit(count).toList(),
          forced.getTerm());
    }
    List<LogEntry> entries = new ArrayList<>();
    for (RetireNode lost : forced.getLostList()) {
      LogEntry retirement = new LogEntry(EntryType.ENTRY_TYPE_DATA);
      retirement.setData(
          ByteBuffer.wrap(Operation.newBuilder().setRetireNode(lost).build().toByteArray()));
      entries.add(retirement);
    }
    LogEntry configuration = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
    configuration.setPeers(List.of(self));
    entries.add(configuration);
    append(entries, forced.getTerm());
  }

  private void append(List<LogEntry> entries, long term) throws IOException {
    long index = files.log().lastIndex();
    for (LogEntry entry : entries) {
      entry.setId(new LogId(++index, term));
      entry.setChecksum(entry.checksum());
    }
    if (files.logStorage().appendEntries(entries) != entries.size()) {
      throw new IOException("the forced configuration cannot be written to the log");
    }
  }
}
