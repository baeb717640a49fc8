package sandstore.wire.unsynced;

import java.util.List;

/**
 * One entry of the ledger. Paths are relative to the node's folder. Sequence numbers grow over the
 * whole ledger. An fsync covers the entries up to the number at which it started.
 */
public sealed interface UnsyncedWrite {
  void applyTo(UnsyncedWrites state);

  /** A file is about to be created under an unused name. */
  record Created(long sequence, String path) implements UnsyncedWrite {
    @Override
    public void applyTo(UnsyncedWrites state) {
      state.name(path, 0, sequence, false);
    }
  }

  /**
   * A file is about to be deleted.
   *
   * @param kept the number of the kept file if the name is durable; otherwise 0
   */
  record Deleting(long sequence, String path, long kept) implements UnsyncedWrite {
    @Override
    public void applyTo(UnsyncedWrites state) {
      if (kept > 0) {
        state.name(path, kept, sequence, true);
        state.move(path, UnsyncedWrites.keptFilePath(kept));
      } else {
        state.forgetIfNew(path);
        state.unlink(path);
      }
    }
  }

  /**
   * A file is about to be renamed, replacing any file at the target.
   *
   * @param keptFrom the number of the file kept for the old name, if that is durable; otherwise 0
   * @param keptTo the number of the file kept for the target, if that is durable; otherwise 0
   */
  record Renaming(long sequence, String from, String to, long keptFrom, long keptTo)
      implements UnsyncedWrite {
    @Override
    public void applyTo(UnsyncedWrites state) {
      if (keptTo > 0) {
        state.name(to, keptTo, sequence, true);
        state.move(to, UnsyncedWrites.keptFilePath(keptTo));
      } else {
        state.name(to, 0, sequence, false);
        state.unlink(to);
      }
      if (keptFrom > 0) {
        state.name(from, keptFrom, sequence, true);
        state.link(from, UnsyncedWrites.keptFilePath(keptFrom));
      }
    }
  }

  /** The rename is done. */
  record Renamed(String from, String to) implements UnsyncedWrite {
    @Override
    public void applyTo(UnsyncedWrites state) {
      state.forgetIfNew(from);
      state.move(from, to);
    }
  }

  /**
   * A file with a durable name is about to be renamed, and no file can be kept for the old name.
   * The rename counts as durable at once. {@link Renamed} follows.
   */
  record DurableRename(String from, String to) implements UnsyncedWrite {
    @Override
    public void applyTo(UnsyncedWrites state) {
      state.markDurable(to);
      state.unlink(to);
      state.link(from, to);
    }
  }

  /** The folder was synced. Its name changes up to this sequence number are durable. */
  record FolderForced(String folder, long upTo) implements UnsyncedWrite {
    @Override
    public void applyTo(UnsyncedWrites state) {
      state.syncFolder(folder, upTo);
    }
  }

  /** Repeats an unsynced name at the start of a new segment of the ledger. */
  record Named(long sequence, String path, long kept) implements UnsyncedWrite {
    @Override
    public void applyTo(UnsyncedWrites state) {
      state.name(path, kept, sequence, true);
    }
  }

  /**
   * A file is about to be written.
   *
   * @param file identifies the file across renames, like an inode number
   * @param forced the length of the durable part
   * @param paths the paths of the file
   */
  record Dirty(int file, long forced, List<String> paths) implements UnsyncedWrite {
    public Dirty {
      paths = List.copyOf(paths);
    }

    @Override
    public void applyTo(UnsyncedWrites state) {
      state.dirty(file, forced, paths);
    }
  }

  /** Bytes of the durable part are about to be overwritten. The entry has the old bytes. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Overwritten(long sequence, int file, long position, byte[] old) implements UnsyncedWrite {
    @Override
    public void applyTo(UnsyncedWrites state) {
      state.overwritten(file, this);
    }
  }

  /** The file was synced. Writes up to this sequence number and this length are durable. */
  record Forced(int file, long length, long upTo) implements UnsyncedWrite {
    @Override
    public void applyTo(UnsyncedWrites state) {
      state.forced(file, length, upTo);
    }
  }

  /** All of the file is durable. */
  record Clean(int file) implements UnsyncedWrite {
    @Override
    public void applyTo(UnsyncedWrites state) {
      state.clean(file);
    }
  }
}
