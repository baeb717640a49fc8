package sandstore.node.journal;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import sandstore.node.disk.Disk;
import sandstore.node.disk.IoAction;
import sandstore.node.journal.DurableIndexFile.Range;
import sandstore.proto.TermRun;

/**
 * A write-ahead log with consecutive indexes, which detects the loss of durable entries.
 *
 * <p><b>Files.</b> Records go into segments of about 4 MiB. Compaction deletes whole segments, so
 * it is fast and frees space at once. The {@link DurableIndexFile} holds the first index and the
 * generation of the valid segments. {@link #reset} starts a new generation, so old segments that
 * survive a crash are ignored.
 *
 * <p><b>Torn write or lost data?</b> After {@code kill -9} during an append, the last record may be
 * incomplete. It was not acknowledged, so recovery may remove it. A disk that lost the end of the
 * log leaves the same bytes, but that entry was acknowledged. If the node then votes or counts for
 * a majority, the cluster can lose data. A checksum cannot separate these cases. The durable index
 * can: it is the last index that was forced, with its term.
 *
 * <p><b>Order of writes.</b> Here, "index" is the durable index file.
 *
 * <pre>
 *   open             copy the records after the index, force them; force a new index; clean up
 *   append           write records, force them; write the index; return; force the index later
 *   truncateSuffix   force a lower index; delete segments, last first; truncate the file; force
 *   truncatePrefix   force an index with a higher first entry; delete segments; force the folder
 *   reset            force an index of the next generation; delete segments; force the folder
 * </pre>
 *
 * So after any crash, the log reaches at least the durable index. Recovery keeps complete records
 * after that index, because they may have been acknowledged. Raft treats them like any uncommitted
 * entries.
 *
 * <p><b>Readable does not mean durable.</b> After a failed force, Linux marks the pages as clean.
 * The next process reads them from memory, and its force succeeds without writing them. A power
 * failure then loses them. Only the records up to the durable index are known to be on disk. So
 * before the log is used, {@link LogRecovery} copies later records into a new file and forces it,
 * and the durable index file is replaced too.
 *
 * <p>That copy is small: nothing after a clean stop, one batch after {@code kill -9}, and the last
 * appends after a power failure. Without a copy, a start forces the durable index file, the folder,
 * and each segment. A segment has unwritten data only after {@code unsafe fsync off}.
 *
 * <p><b>Delayed force.</b> An append writes the durable index before it returns. The force starts
 * up to 20 ms later, once for all appends until then, and no append waits for it. A second force
 * would almost double the time of a small append. Even a background force for each append would
 * delay the log's own forces. One loss stays undetected: the power fails in that window,
 * <em>and</em> the disk loses a batch that it reported as forced.
 *
 * <p><b>Failures.</b> After a failed write or force, the log refuses all changes. A repeated force
 * could report success for pages that the system has dropped. Damage causes a {@link
 * QuarantinedException}, and recovery deletes nothing before its checks pass. The log cannot detect
 * that its whole folder is an old copy. The peers detect that.
 *
 * <p>Thread-safe. Changes run one at a time. Reads go to {@link LogEntries}, and do not wait for an
 * append.
 */
public final class RecordLog implements Closeable {
  /** One entry. {@code term} is the view number in {@code replicated}, 1 in {@code basic}. */
  @SuppressWarnings("ArrayRecordComponent") // compared nowhere but in tests, field by field
  public record Entry(long index, long term, byte[] payload) {}

  /** The name is part of the format on disk. */
  static final String DURABLE_INDEX_FILE = "witness";

  private static final int SEGMENT_BYTES = 4 << 20;

  private final Disk disk;
  private final Path folder;
  private final int segmentBytes;
  private final DurableIndexFile durable;
  private final LogEntries entries;
  private final Object changing = new Object();
  private @Nullable IOException broken; // guarded by `changing`

  private RecordLog(
      Disk disk, Path folder, int segmentBytes, DurableIndexFile durable, LogRecovery recovered) {
    this.disk = disk;
    this.folder = folder;
    this.segmentBytes = segmentBytes;
    this.durable = durable;
    this.entries = new LogEntries(durable.range().first(), recovered);
  }

  /**
   * Opens a log. If the folder does not exist, creates an empty log that begins at index 1.
   *
   * @throws QuarantinedException if durable entries are missing or damaged
   */
  public static RecordLog open(Disk disk, Path folder) throws IOException {
    return open(disk, folder, SEGMENT_BYTES);
  }

  static RecordLog open(Disk disk, Path folder, int segmentBytes) throws IOException {
    if (!disk.exists(folder)) {
      create(disk, folder);
    }
    LocaleDigits.replace(disk, folder, "log", Segment.Name::isName);
    Path indexFile = folder.resolve(DURABLE_INDEX_FILE);
    LogRecovery recovered = LogRecovery.read(disk, folder, DurableIndexFile.read(disk, indexFile));
    try {
      Range range = recovered.makeDurable();
      DurableIndexFile.write(disk, indexFile, range);
      recovered.removeObsolete();
      var durable = new DurableIndexFile(disk, indexFile, range);
      return new RecordLog(disk, folder, segmentBytes, durable, recovered);
    } catch (IOException | RuntimeException e) {
      recovered.close();
      throw e;
    }
  }

  /** Creates the folder and its durable index file atomically. */
  private static void create(Disk disk, Path folder) throws IOException {
    Path made = folder.resolveSibling(folder.getFileName() + ".new");
    disk.makeFolders(made);
    DurableIndexFile.write(disk, made.resolve(DURABLE_INDEX_FILE), new Range(1, 1, 0, 0, 0));
    disk.rename(made, folder);
    disk.forceFolder(Objects.requireNonNull(folder.getParent()));
  }

  private long generation() {
    return durable.range().generation();
  }

  private Range range(long first, long last) {
    return new Range(generation(), first, last, last < first ? 0 : entries.term(last), stamp());
  }

  /** The index of the oldest entry; lastIndex + 1 if the log is empty. */
  public long firstIndex() {
    return entries.first();
  }

  public long lastIndex() {
    return entries.last();
  }

  /** 0 when there is no such entry. */
  public long term(long index) {
    return entries.term(index);
  }

  /**
   * Null when there is no such entry.
   *
   * @throws QuarantinedException when its bytes are not what was written
   */
  public @Nullable Entry get(long index) throws IOException {
    return entries.get(index);
  }

  /** The terms of the entries kept, oldest first. */
  public List<TermRun> terms() {
    return terms(0, Long.MAX_VALUE);
  }

  /** The terms of the entries in a range, both ends included. Skips entries that the log lacks. */
  public List<TermRun> terms(long first, long last) {
    return entries.terms(first, last);
  }

  /**
   * Durable on return. Indexes continue lastIndex without a gap, and terms never fall.
   *
   * @throws IllegalArgumentException when they do not; nothing is written then
   */
  public void append(List<Entry> fresh) throws IOException {
    change(() -> {
      if (fresh.isEmpty()) {
        return;
      }
      checkOrder(fresh);
      Segment.Written written = tail().write(fresh);
      Entry newest = fresh.get(fresh.size() - 1);
      durable.update(new Range(generation(), firstIndex(), newest.index(), newest.term(), stamp()));
      entries.add(fresh, written);
    });
  }

  /** The number last given to {@link #stamp(long)}; 0 at first. */
  public long stamp() {
    return durable.range().stamp();
  }

  /**
   * Durably stores a number with the log. The owner stores the version of another file here, to
   * detect an old copy of that file.
   */
  public void stamp(long newStamp) throws IOException {
    change(() -> {
      Range p = durable.range();
      durable.force(new Range(p.generation(), p.first(), p.last(), p.lastTerm(), newStamp));
    });
  }

  /** The total size of the segments. */
  public long bytes() {
    return entries.bytes();
  }

  private void checkOrder(List<Entry> fresh) {
    long index = lastIndex();
    long term = entries.term(index);
    for (Entry e : fresh) {
      if (e.index() != ++index || e.term() < term) {
        throw new IllegalArgumentException(
            "entry %s of term %s cannot follow entry %s of term %s"
                .formatted(e.index(), e.term(), index - 1, term));
      }
      term = e.term();
    }
  }

  /** The segment to append to; a new one has a durable name. */
  private Segment tail() throws IOException {
    Segment newest = entries.newest();
    if (newest != null && newest.bytes() < segmentBytes) {
      return newest;
    }
    Segment.Name name = new Segment.Name(generation(), lastIndex() + 1);
    Segment made = Segment.create(disk, folder, name);
    disk.forceFolder(folder);
    entries.begin(made);
    return made;
  }

  /** Removes the entries after {@code lastKept}. */
  public void truncateSuffix(long lastKept) throws IOException {
    change(() -> {
      long kept = Math.max(lastKept, firstIndex() - 1);
      if (kept >= lastIndex()) {
        return;
      }
      durable.force(range(firstIndex(), kept));
      deleteAndForce(entries.hideAfter(kept));
      entries.cut();
    });
  }

  /** Removes the entries before {@code firstKept}. Past the end, this is a {@link #reset}. */
  public void truncatePrefix(long firstKept) throws IOException {
    if (firstKept > lastIndex() + 1) {
      reset(firstKept);
      return;
    }
    change(() -> {
      if (firstKept <= firstIndex()) {
        return;
      }
      durable.force(range(firstKept, lastIndex()));
      deleteAndForce(entries.hideBefore(firstKept));
    });
  }

  /** Removes all entries. The next entry gets this index. */
  public void reset(long nextIndex) throws IOException {
    change(() -> {
      durable.force(new Range(generation() + 1, nextIndex, nextIndex - 1, 0, stamp()));
      delete(entries.clear(nextIndex));
      disk.forceFolder(folder);
    });
  }

  private void delete(Collection<Segment> gone) throws IOException {
    for (Segment segment : gone) {
      segment.close();
      disk.delete(segment.path());
    }
  }

  private void deleteAndForce(Collection<Segment> gone) throws IOException {
    delete(gone);
    if (!gone.isEmpty()) {
      disk.forceFolder(folder);
    }
  }

  /** One change at a time, and none after one has failed. */
  private void change(IoAction change) throws IOException {
    synchronized (changing) {
      if (broken != null) {
        throw new IOException("the log refuses writes, because an earlier write failed", broken);
      }
      try {
        change.run();
      } catch (IOException e) {
        broken = e;
        throw e;
      }
    }
  }

  @Override
  public void close() throws IOException {
    synchronized (changing) {
      broken = new IOException("the log is closed");
      entries.close();
      durable.close();
    }
  }
}
