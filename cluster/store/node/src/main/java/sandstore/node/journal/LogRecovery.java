package sandstore.node.journal;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.node.disk.Disk;
import sandstore.node.journal.DurableIndexFile.Range;

/**
 * Recovers a log in three steps:
 *
 * <ul>
 *   <li>{@link #read} compares the segments with the durable index. It changes nothing, so a
 *       damaged log stays as it was found.
 *   <li>{@link #makeDurable} makes sure that every entry that was read is on disk.
 *   <li>{@link #removeObsolete} truncates and deletes the rest, after the durable index is updated.
 * </ul>
 *
 * <p>After a crash between the last two steps, two segments may hold the same entries. The later
 * segment counts from its first index on.
 */
final class LogRecovery implements Closeable {
  private final Disk disk;
  private final Path folder;
  private final Range range;
  private final ArrayDeque<Segment> segments = new ArrayDeque<>();
  private final EntryTerms terms = new EntryTerms();
  private final List<Path> leftOver = new ArrayList<>();
  private @Nullable String flaw; // why reading ended before the end

  private LogRecovery(Disk disk, Path folder, Range range) {
    this.disk = disk;
    this.folder = folder;
    this.range = range;
  }

  /**
   * @throws QuarantinedException if the log lacks entries of the durable range, or has other ones
   */
  static LogRecovery read(Disk disk, Path folder, Range range) throws IOException {
    LogRecovery recovery = new LogRecovery(disk, folder, range);
    try {
      recovery.read();
      recovery.check();
      return recovery;
    } catch (IOException | RuntimeException e) {
      recovery.close();
      throw e;
    }
  }

  ArrayDeque<Segment> segments() {
    return segments;
  }

  EntryTerms terms() {
    return terms;
  }

  /** first - 1 when the log is empty. */
  long last() {
    long read = segments.isEmpty() ? 0 : segments.getLast().last();
    return Math.max(read, range.first() - 1);
  }

  private void read() throws IOException {
    List<Segment.Name> names = new ArrayList<>(); // sorted, as the file names are
    for (String fileName : disk.list(folder)) {
      Segment.Name name = Segment.Name.parse(fileName);
      if (name != null && name.generation() == range.generation()) {
        names.add(name);
      } else if (!fileName.equals(RecordLog.DURABLE_INDEX_FILE)) {
        leftOver.add(folder.resolve(fileName));
      }
    }
    // Of those that begin at or before the first entry only the last can hold it.
    while (names.size() > 1 && names.get(1).first() <= range.first()) {
      leftOver.add(folder.resolve(names.remove(0).fileName()));
    }
    long next = range.first();
    for (Segment.Name name : names) {
      if (name.first() > next) {
        if (flaw == null) {
          flaw = "the records from " + next + " to " + (name.first() - 1) + " are missing";
        }
        leftOver.add(folder.resolve(name.fileName()));
        continue;
      }
      if (!segments.isEmpty()) {
        segments.getLast().hideAfter(name.first() - 1);
        terms.keepTo(name.first() - 1);
      }
      Segment.Found found = Segment.open(disk, folder, name, terms);
      segments.addLast(found.segment());
      flaw = found.flaw();
      next = found.segment().last() + 1;
    }
  }

  private void check() {
    if (last() < range.last()) {
      throw new QuarantinedException(
          "log",
          "entries up to %s were durable, but the log ends at %s (%s)"
              .formatted(
                  range.last(), last(), flaw == null ? "the rest is cut off or missing" : flaw));
    }
    boolean any = range.last() >= range.first();
    if (any && terms.at(range.last()) != range.lastTerm()) {
      throw new QuarantinedException(
          "log",
          "entry %s was of term %s, but the log has one of term %s"
              .formatted(range.last(), range.lastTerm(), terms.at(range.last())));
    }
  }

  /**
   * Copies the entries after the durable index into new files. They may have been acknowledged, and
   * may be only in the page cache.
   *
   * @return the new durable range, with all entries that were read
   */
  Range makeDurable() throws IOException {
    boolean copied = false;
    for (Segment segment : List.copyOf(segments)) {
      long known = Math.max(range.last(), segment.first() - 1);
      if (segment.last() <= known) {
        segments.addLast(segments.removeFirst());
        continue;
      }
      Segment.Name name = new Segment.Name(range.generation(), known + 1);
      Segment copy = segment.copy(disk, folder, name);
      segments.removeFirst();
      if (known < segment.first()) {
        segment.close(); // the copy has its name
      } else {
        segment.hideAfter(known);
        segments.addLast(segment);
      }
      segments.addLast(copy);
      copied = true;
    }
    if (copied) {
      disk.forceFolder(folder);
    }
    long last = last();
    long lastTerm = last < range.first() ? 0 : terms.at(last);
    return new Range(range.generation(), range.first(), last, lastTerm, range.stamp());
  }

  /** Removes obsolete records and files, so that no later start reads them. */
  void removeObsolete() throws IOException {
    for (Segment segment : List.copyOf(segments)) {
      if (segment.isEmpty() || segment.last() < range.first()) {
        segments.remove(segment);
        segment.close();
        leftOver.add(segment.path());
      } else {
        segment.trim();
      }
    }
    for (Path path : leftOver) {
      disk.delete(path);
    }
    if (!leftOver.isEmpty()) {
      disk.forceFolder(folder);
    }
    terms.keepFrom(range.first());
    if (segments.isEmpty()) {
      terms.clear();
    }
  }

  @Override
  public void close() throws IOException {
    for (Segment segment : segments) {
      segment.close();
    }
  }
}
