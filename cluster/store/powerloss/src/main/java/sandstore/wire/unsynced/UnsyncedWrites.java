package sandstore.wire.unsynced;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The changes that are not durable yet: the result of applying all entries of a ledger. It does no
 * I/O. Not thread-safe.
 *
 * <p>An entry about an unknown file changes nothing, because the last name of that file is gone.
 */
public final class UnsyncedWrites {
  /** The subfolder that keeps deleted and replaced files until the change is durable. */
  public static final String KEPT = "kept";

  /** The ledger's file, in the node's folder. */
  public static final String FILE = "ledger";

  /**
   * A directory entry with a change that is not durable.
   *
   * @param kept the number of the kept file that durably has this name; 0 for none
   * @param sequence the sequence number of the change
   */
  public record Name(String path, long kept, long sequence) {
    /** Returns the parent of the path; empty for the node's folder. */
    public String folder() {
      return UnsyncedWrites.folder(path);
    }
  }

  /**
   * A file with bytes that are not durable.
   *
   * @param paths its possible paths. A kept path exists only after the change was made
   * @param forced the length of the durable part
   * @param overwritten the overwrites in the durable part, oldest first
   */
  public record DirtyFile(
      int file, List<String> paths, long forced, List<UnsyncedWrite.Overwritten> overwritten) {
    public DirtyFile {
      paths = List.copyOf(paths);
      overwritten = List.copyOf(overwritten);
    }

    /**
     * Returns the paths that exist after a crash during a rename: at most one ordinary path, and
     * the kept paths.
     */
    public List<String> existingPaths(Predicate<String> exists) {
      List<String> found = new ArrayList<>();
      boolean named = false;
      for (String path : paths) {
        boolean isKept = folder(path).equals(KEPT);
        if ((isKept || !named) && exists.test(path)) {
          found.add(path);
          named |= !isKept;
        }
      }
      return found;
    }
  }

  private final Map<String, Name> names = new TreeMap<>();
  private final Map<Integer, DirtyFile> dirtyFiles = new TreeMap<>();

  /** Where a kept file is, relative to the node's folder. */
  public static String keptFilePath(long number) {
    return KEPT + "/" + number;
  }

  public Collection<Name> names() {
    return names.values();
  }

  public @Nullable Name name(String path) {
    return names.get(path);
  }

  public Collection<DirtyFile> dirtyFiles() {
    return dirtyFiles.values();
  }

  public @Nullable DirtyFile dirtyFile(int file) {
    return dirtyFiles.get(file);
  }

  public Optional<DirtyFile> dirtyFileAt(String path) {
    return dirtyFiles.values().stream().filter(b -> b.paths().contains(path)).findFirst();
  }

  /** The name for which this file is kept. */
  Optional<Name> keptFor(String path) {
    return names.values().stream()
        .filter(n -> n.kept() > 0 && keptFilePath(n.kept()).equals(path))
        .findFirst();
  }

  /** Returns the parent of a path; empty for the node's folder. */
  public static String folder(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/')));
  }

  /** Returns the names that an fsync of the folder makes durable, if it began at {@code upTo}. */
  public List<Name> syncedBy(String folder, long upTo) {
    return names.values().stream()
        .filter(n -> n.sequence() <= upTo && n.folder().equals(folder))
        .toList();
  }

  /** Returns a snapshot of the state, as entries. */
  List<UnsyncedWrite> entries() {
    List<UnsyncedWrite> entries = new ArrayList<>();
    for (Name n : names.values()) {
      entries.add(new UnsyncedWrite.Named(n.sequence(), n.path(), n.kept()));
    }
    for (DirtyFile b : dirtyFiles.values()) {
      entries.add(new UnsyncedWrite.Dirty(b.file(), b.forced(), b.paths()));
      entries.addAll(b.overwritten());
    }
    return entries;
  }

  void name(String path, long kept, long sequence, boolean replace) {
    Name name = new Name(path, kept, sequence);
    if (replace) {
      names.put(path, name);
    } else {
      names.putIfAbsent(path, name);
    }
  }

  /** No file has this name now. If none has it durably either, there is nothing to undo. */
  void forgetIfNew(String path) {
    Name name = names.get(path);
    if (name != null && name.kept() == 0) {
      names.remove(path);
    }
  }

  void syncFolder(String folder, long upTo) {
    syncedBy(folder, upTo).forEach(name -> markDurable(name.path()));
  }

  /** Marks a name as durable, so that it needs no kept file. */
  void markDurable(String path) {
    Name name = names.remove(path);
    if (name != null && name.kept() > 0) {
      unlink(keptFilePath(name.kept()));
    }
  }

  void move(String from, String to) {
    replacePath(from, List.of(to));
  }

  void link(String path, String other) {
    replacePath(path, List.of(path, other));
  }

  void unlink(String path) {
    replacePath(path, List.of());
  }

  /** Replaces one path of a file. Removes a file that has no path left. */
  private void replacePath(String path, List<String> instead) {
    for (DirtyFile b : List.copyOf(dirtyFiles.values())) {
      int i = b.paths().indexOf(path);
      if (i >= 0) {
        List<String> places = new ArrayList<>(b.paths());
        places.remove(i);
        places.removeAll(instead);
        places.addAll(Math.min(i, places.size()), instead);
        if (places.isEmpty()) {
          dirtyFiles.remove(b.file());
        } else {
          dirtyFiles.put(b.file(), new DirtyFile(b.file(), places, b.forced(), b.overwritten()));
        }
      }
    }
  }

  void dirty(int file, long forced, List<String> places) {
    dirtyFiles.put(file, new DirtyFile(file, places, forced, List.of()));
  }

  void overwritten(int file, UnsyncedWrite.Overwritten entry) {
    DirtyFile b = dirtyFiles.get(file);
    if (b != null) {
      List<UnsyncedWrite.Overwritten> all = new ArrayList<>(b.overwritten());
      all.add(entry);
      dirtyFiles.put(file, new DirtyFile(file, b.paths(), b.forced(), all));
    }
  }

  void forced(int file, long length, long upTo) {
    DirtyFile b = dirtyFiles.get(file);
    if (b != null) {
      var unsynced = b.overwritten().stream().filter(o -> o.sequence() > upTo).toList();
      dirtyFiles.put(file, new DirtyFile(file, b.paths(), length, unsynced));
    }
  }

  void clean(int file) {
    dirtyFiles.remove(file);
  }
}
