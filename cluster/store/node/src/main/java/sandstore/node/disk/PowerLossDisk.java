package sandstore.node.disk;

import com.google.common.collect.TreeMultimap;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import sandstore.wire.unsynced.UnsyncedWrite;
import sandstore.wire.unsynced.UnsyncedWriteFormat;
import sandstore.wire.unsynced.UnsyncedWrites;

/**
 * Records which changes below one folder are not durable, so that the lab can simulate a power loss
 * afterwards; see {@link sandstore.wire.unsynced}. Thread-safe.
 *
 * <p>Names change one at a time. While a folder is being forced, a changed name in it cannot change
 * again, because it would be unclear which state is durable. Other names in the folder can change.
 *
 * <p>Some file systems have no hard links: exFAT and FAT on memory sticks, some network shares.
 * There the disk copies a small file before it is replaced. It keeps no copy of a file whose
 * durable name changes, because later writes would have to go to both. Such a change counts as
 * durable at once. The node's own files are safe without hard links too: it relies only on a rename
 * and on the force of the folder.
 *
 * <p>The record is bounded. If too much is unforced, this disk forces it, as an operating system
 * writes back dirty pages. A deleted file uses disk space until its folder is forced.
 */
public final class PowerLossDisk extends ForwardingDisk {
  private static final int MAX_NAMES = 128;
  private static final int MAX_FILES = 96;
  private static final long MAX_KEPT_BYTES = 4 << 20;
  private static final long MAX_COPIED_BYTES = 1 << 20;

  /** Creates a hard link, as {@link Files#createLink} does. */
  interface Linking {
    void link(Path link, Path existing) throws IOException;
  }

  private final Path root;
  private final UnsyncedWriteRecorder unsyncedWriteRecorder;
  private final Linking linking;
  private final boolean hasLinks; // whether the file system has hard links

  /** Open files by their name below the root. */
  private final Map<String, OpenFileBytes> open = new HashMap<>();

  /** For each folder: the running forces, each as the last change that it covers. */
  private final TreeMultimap<String, Long> forcing = TreeMultimap.create();

  private long keptBytes;

  private PowerLossDisk(
      Disk disk, Path root, UnsyncedWriteRecorder unsyncedWriteRecorder, Linking linking)
      throws IOException {
    super(disk);
    this.root = root;
    this.unsyncedWriteRecorder = unsyncedWriteRecorder;
    this.linking = linking;
    Files.createDirectories(root.resolve(UnsyncedWrites.KEPT));
    this.hasLinks = canLink();
  }

  /**
   * @param root the disk records changes below this folder, and its ledger is a file there
   */
  public static PowerLossDisk open(Disk disk, Path root) throws IOException {
    return open(disk, root, Files::createLink);
  }

  static PowerLossDisk open(Disk disk, Path root, Linking linking) throws IOException {
    UnsyncedWriteRecorder unsyncedWriteRecorder =
        UnsyncedWriteRecorder.open(root.resolve(UnsyncedWrites.FILE));
    PowerLossDisk opened = new PowerLossDisk(disk, root, unsyncedWriteRecorder, linking);
    opened.recover();
    return opened;
  }

  private boolean canLink() throws IOException {
    Path trial = root.resolve(UnsyncedWrites.KEPT).resolve("trial");
    Files.deleteIfExists(trial);
    try {
      linking.link(trial, root.resolve(UnsyncedWrites.FILE));
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
    Files.delete(trial);
    return true;
  }

  /** Deletes kept files that no name needs, and finds files that a killed process was renaming. */
  private void recover() throws IOException {
    Path kept = root.resolve(UnsyncedWrites.KEPT);
    for (String name : disk.list(kept)) {
      if (unsyncedWriteRecorder.ask(
          s -> s.names().stream().noneMatch(n -> name.equals(Long.toString(n.kept()))))) {
        disk.delete(kept.resolve(name));
      }
    }
    for (UnsyncedWrites.DirtyFile body :
        unsyncedWriteRecorder.ask(s -> List.copyOf(s.dirtyFiles()))) {
      List<String> places = body.existingPaths(place -> disk.exists(root.resolve(place)));
      if (!places.isEmpty() && !places.equals(body.paths())) {
        unsyncedWriteRecorder.add(new UnsyncedWrite.Dirty(body.file(), body.forced(), places));
        body.overwritten().forEach(unsyncedWriteRecorder::add);
      }
    }
  }

  /** The path below the root; null if it is not below the root. */
  private @Nullable String name(Path path) throws IOException {
    if (!path.startsWith(root)) {
      return null;
    }
    String name = root.relativize(path).toString();
    if (name.length() > UnsyncedWriteFormat.MAX_PATH_BYTES / 4) {
      throw new IOException("the name is too long: " + name);
    }
    return name;
  }

  private boolean isDurable(String name) {
    return unsyncedWriteRecorder.ask(s -> s.name(name) == null);
  }

  @Override
  public DiskFile open(Path file, Mode mode) throws IOException {
    String name = mode == Mode.READ ? null : name(file);
    if (name == null) {
      return disk.open(file, mode);
    }
    synchronized (this) {
      boolean exists = disk.exists(file);
      if (!exists && mode != Mode.WRITE) {
        awaitForce(name);
        unsyncedWriteRecorder.add(new UnsyncedWrite.Created(unsyncedWriteRecorder.next(), name));
      }
      DiskFile opened = disk.open(file, mode);
      OpenFileBytes bytes = open.get(name);
      if (bytes == null) {
        bytes = bytes(name, exists ? opened.size() : 0);
        open.put(name, bytes);
      }
      bytes.handles++;
      return new RecordedFile(this, opened, bytes);
    }
  }

  private OpenFileBytes bytes(String name, long size) {
    UnsyncedWrites.DirtyFile body =
        unsyncedWriteRecorder.ask(s -> s.dirtyFileAt(name)).orElse(null);
    int file = body == null ? unsyncedWriteRecorder.nextFile() : body.file();
    long forced = body == null ? size : Math.min(size, body.forced());
    return new OpenFileBytes(unsyncedWriteRecorder, file, name, size, forced, body != null);
  }

  /** A handle is about to be closed. */
  void closed(OpenFileBytes bytes, DiskFile handle) throws IOException {
    try {
      if (bytes.wantsForce() && unsyncedWriteRecorder.ask(s -> s.dirtyFiles().size()) > MAX_FILES) {
        handle.force();
      }
    } finally {
      synchronized (this) {
        String name = bytes.path();
        if (--bytes.handles == 0 && name != null && !bytes.isDirty()) {
          open.remove(name, bytes);
        }
      }
    }
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    String a = name(from);
    String b = name(to);
    if (a == null || b == null || (isDurable(a) && Files.isDirectory(from))) {
      disk.rename(from, to); // a folder has no hard links, so its new name counts as durable
      return;
    }
    synchronized (this) {
      awaitForce(a);
      awaitForce(b);
      if (hasLinks || (!isDurable(a) && canCopy(to))) {
        renameAndKeep(from, a, to, b);
      } else {
        renameWithoutKeeping(from, a, to, b);
      }
    }
    writeBack(b);
  }

  private void renameAndKeep(Path from, String a, Path to, String b) throws IOException {
    long keptFrom = isDurable(a) ? unsyncedWriteRecorder.next() : 0;
    long keptTo = isDurable(b) && disk.exists(to) ? unsyncedWriteRecorder.next() : 0;
    // Before the ledger names these files: recover() deletes files that the ledger does not name.
    keep(keptTo, to);
    keep(keptFrom, from);
    record(
        new UnsyncedWrite.Renaming(unsyncedWriteRecorder.next(), a, b, keptFrom, keptTo),
        open.remove(b),
        keptTo);
    finishRename(from, a, to, b);
  }

  private void renameWithoutKeeping(Path from, String a, Path to, String b) throws IOException {
    UnsyncedWrites.Name replaced = unsyncedWriteRecorder.ask(s -> s.name(b));
    record(new UnsyncedWrite.DurableRename(a, b), open.remove(b), 0);
    finishRename(from, a, to, b);
    if (replaced != null) {
      forgetOpenFile(replaced);
      deleteKept(replaced);
    }
  }

  private void finishRename(Path from, String a, Path to, String b) throws IOException {
    disk.rename(from, to);
    OpenFileBytes moved = open.remove(a);
    UnsyncedWrite renamed = new UnsyncedWrite.Renamed(a, b);
    if (moved == null) {
      unsyncedWriteRecorder.add(renamed);
    } else {
      moved.moved(renamed, b);
      open.put(b, moved);
    }
  }

  /**
   * Records a change that takes a name from a file.
   *
   * @param file null if the file is not open
   * @param kept number of the kept file under which the open file stays known; 0 for none
   */
  private void record(UnsyncedWrite change, @Nullable OpenFileBytes file, long kept) {
    if (file == null) {
      unsyncedWriteRecorder.add(change);
    } else if (kept == 0) {
      file.moved(change, null);
    } else {
      open.put(UnsyncedWrites.keptFilePath(kept), file);
      file.moved(change, UnsyncedWrites.keptFilePath(kept));
    }
  }

  private boolean canCopy(Path file) throws IOException {
    return !disk.exists(file) || disk.size(file) <= MAX_COPIED_BYTES;
  }

  private void keep(long number, Path file) throws IOException {
    if (number > 0 && disk.exists(file)) {
      Path kept = root.resolve(UnsyncedWrites.keptFilePath(number));
      if (hasLinks) {
        linking.link(kept, file);
      } else {
        Files.copy(file, kept);
      }
    }
  }

  private void forgetOpenFile(UnsyncedWrites.Name name) {
    OpenFileBytes file =
        name.kept() > 0 ? open.remove(UnsyncedWrites.keptFilePath(name.kept())) : null;
    if (file != null) {
      file.deleted();
    }
  }

  private void deleteKept(UnsyncedWrites.Name name) throws IOException {
    if (name.kept() > 0) {
      disk.delete(root.resolve(UnsyncedWrites.keptFilePath(name.kept())));
    }
  }

  @Override
  public boolean delete(Path file) throws IOException {
    String name = name(file);
    if (name == null || !disk.exists(file) || Files.isDirectory(file)) {
      return disk.delete(file);
    }
    synchronized (this) {
      awaitForce(name);
      if (!disk.exists(file)) {
        return false;
      }
      long kept = isDurable(name) ? unsyncedWriteRecorder.next() : 0;
      record(
          new UnsyncedWrite.Deleting(unsyncedWriteRecorder.next(), name, kept),
          open.remove(name),
          kept);
      if (kept > 0) {
        keptBytes += disk.size(file);
        disk.rename(file, root.resolve(UnsyncedWrites.keptFilePath(kept)));
      } else {
        disk.delete(file);
      }
    }
    writeBack(name);
    return true;
  }

  /** Forces folders if too many names or deleted bytes are unforced. */
  private void writeBack(String changed) throws IOException {
    boolean much;
    synchronized (this) {
      much = keptBytes > MAX_KEPT_BYTES;
      keptBytes = much ? 0 : keptBytes;
    }
    if (much) {
      forceFolder(root.resolve(UnsyncedWrites.folder(changed)));
    }
    if (unsyncedWriteRecorder.ask(s -> s.names().size()) > MAX_NAMES) {
      Set<String> folders = new TreeSet<>();
      unsyncedWriteRecorder.ask(
          s -> folders.addAll(s.names().stream().map(UnsyncedWrites.Name::folder).toList()));
      for (String folder : folders) {
        forceFolder(root.resolve(folder));
      }
    }
  }

  @Override
  public void forceFolder(Path folder) throws IOException {
    String name = name(folder);
    if (name == null) {
      disk.forceFolder(folder);
      return;
    }
    long upTo;
    synchronized (this) {
      upTo = unsyncedWriteRecorder.next();
      forcing.put(name, upTo);
    }
    List<UnsyncedWrites.Name> durable = List.of();
    boolean forced = false;
    try {
      disk.forceFolder(folder);
      forced = true;
    } finally {
      durable = endForce(name, upTo, forced);
    }
    for (UnsyncedWrites.Name each : durable) {
      deleteKept(each);
    }
  }

  /** Returns the names that are durable now. */
  private synchronized List<UnsyncedWrites.Name> endForce(
      String folder, long upTo, boolean forced) {
    forcing.remove(folder, upTo);
    notifyAll();
    List<UnsyncedWrites.Name> durable =
        forced ? unsyncedWriteRecorder.ask(s -> s.syncedBy(folder, upTo)) : List.of();
    if (!durable.isEmpty()) {
      unsyncedWriteRecorder.add(new UnsyncedWrite.FolderForced(folder, upTo));
      durable.forEach(this::forgetOpenFile);
    }
    return durable;
  }

  /** Waits while a force covers the last change of this name. The caller holds the lock. */
  private void awaitForce(String name) throws IOException {
    while (isBeingForced(name)) {
      try {
        wait();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted while " + name + " was being forced");
      }
    }
  }

  private boolean isBeingForced(String name) {
    SortedSet<Long> running = forcing.get(UnsyncedWrites.folder(name));
    UnsyncedWrites.Name unforced = unsyncedWriteRecorder.ask(s -> s.name(name));
    return !running.isEmpty() && unforced != null && unforced.sequence() <= running.last();
  }
}
