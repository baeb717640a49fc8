// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.node;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import sandstore.node.disk.Disk;
import sandstore.node.journal.LogItemFormat;
import sandstore.node.journal.QuarantinedException;
import sandstore.node.journal.RecordLog;
import sandstore.node.raft.MetaFile;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.ProgramState;
import sandstore.ownraft.contract.Transition;
import sandstore.proto.LogItem;

/**
 * The saved state of the program, and the operations of its entries. One thread changes it; any
 * thread may read the operations.
 *
 * <p>A record has the entry's term and id before the operation. A wrong program can let terms fall
 * along its log, which the log's own term field does not allow.
 */
final class OwnRaftStorage implements Closeable {
  private static final int HEADER_BYTES = 2 * Long.BYTES;

  private final RecordLog log;
  private final MetaFile meta;
  private final Map<Long, ByteString> operations =
      new ConcurrentHashMap<>(Map.of(ProgramEntry.NO_OP, ByteString.EMPTY));

  /** Opens or creates the folder. Throws {@link QuarantinedException} if its files are damaged. */
  OwnRaftStorage(Disk disk, Path folder) throws IOException {
    disk.makeFolders(folder);
    disk.forceFolder(Objects.requireNonNull(folder.getParent()));
    Path metaFile = folder.resolve("meta");
    MetaFile.HardState found =
        disk.exists(metaFile) ? MetaFile.read(disk, metaFile) : MetaFile.HardState.NONE;
    Path logFolder = folder.resolve("log");
    if (disk.exists(logFolder) ? !disk.exists(metaFile) : found.term() > 0) {
      throw new QuarantinedException(
          "meta", "either the log or the file with term and vote is missing");
    }
    meta = MetaFile.write(disk, metaFile, found);
    log = RecordLog.open(disk, logFolder);
  }

  /** Reads the state with which the node starts. */
  ProgramState load() throws IOException {
    List<ProgramEntry> entries = new ArrayList<>();
    for (long index = 1; index <= log.lastIndex(); index++) {
      ByteBuffer bytes = ByteBuffer.wrap(Objects.requireNonNull(log.get(index)).payload());
      ProgramEntry entry = new ProgramEntry(bytes.getLong(), bytes.getLong());
      entries.add(entry);
      operations.put(entry.id(), ByteString.copyFrom(bytes));
    }
    return new ProgramState(
        meta.state().term(), meta.state().vote(), List.copyOf(entries), ProgramState.Memory.EMPTY);
  }

  /** Remembers the operations of a proposal or a message, by id. */
  void offer(Map<Long, ByteString> offered) {
    offered.forEach(operations::putIfAbsent);
  }

  /** Whether a proposal or a message has brought this entry. */
  boolean knows(ProgramEntry entry) {
    return operations.containsKey(entry.id());
  }

  /** Empty for a read, a no-op and an unknown entry. */
  ByteString operation(ProgramEntry entry) {
    return operations.getOrDefault(entry.id(), ByteString.EMPTY);
  }

  /** Decodes an entry for display. */
  LogItem item(long index, ProgramEntry entry) {
    return LogItemFormat.item(index, entry.term(), operation(entry).asReadOnlyByteBuffer());
  }

  /** Durable on return. The term comes first, so that a crash leaves no entry of a later term. */
  void save(Transition step) throws IOException {
    ProgramState state = step.after().state();
    if (state.term() != meta.state().term() || !state.votedFor().equals(meta.state().vote())) {
      meta.save(state.term(), state.votedFor());
    }
    int kept = step.keptEntries();
    log.truncateSuffix(kept);
    List<RecordLog.Entry> records = new ArrayList<>();
    for (ProgramEntry entry : state.log().subList(kept, state.log().size())) {
      ByteBuffer bytes =
          ByteBuffer.allocate(HEADER_BYTES + operation(entry).size())
              .putLong(entry.term())
              .putLong(entry.id());
      operation(entry).copyTo(bytes);
      records.add(new RecordLog.Entry(kept + 1L + records.size(), 1, bytes.array()));
    }
    log.append(records);
  }

  @Override
  public void close() throws IOException {
    try (meta) {
      log.close();
    }
  }
}
