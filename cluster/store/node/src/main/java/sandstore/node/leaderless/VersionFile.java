// SPDX-License-Identifier: Apache-2.0
package sandstore.node.leaderless;

import com.google.common.collect.SortedMultiset;
import com.google.common.collect.TreeMultiset;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import sandstore.leaderless.Siblings;
import sandstore.node.disk.Disk;
import sandstore.node.journal.RecordLog;
import sandstore.proto.KeyVersions;

/**
 * The versions on a node's disk, stored as in Bitcask: each change appends the whole state of its
 * key, and an index in memory points to the newest record. The file orders nothing between nodes.
 * Compaction copies the oldest live records to the end. Not thread-safe.
 */
public final class VersionFile implements Closeable {
  /** In the node's folder. */
  public static final String FOLDER = "versions";

  private static final long SLACK_BYTES = 8 << 20;
  private static final long COMPACTED_BYTES = 4 << 20;

  private record Slot(String key, String hintFor) {
    static Slot of(KeyVersions state) {
      return new Slot(state.getKey(), state.getHintFor());
    }
  }

  private record Place(long index, int bytes) {}

  private final RecordLog records;
  private final HighWaterMark mark;
  private final long generation;
  private final Map<Slot, Place> places = new HashMap<>();
  private final Map<Slot, KeyVersions> unwritten = new LinkedHashMap<>();

  /** The sizes of the live records that are larger than one step of the compaction. */
  private final SortedMultiset<Integer> largeSizes = TreeMultiset.create();

  /** The large record that was read last, because peers fetch its values one by one. */
  private @Nullable KeyVersions cached;

  private long liveBytes;
  private long unwrittenBytes;

  /**
   * Opens or creates the file.
   *
   * @throws QuarantinedException if durable records are missing
   */
  public VersionFile(Disk disk, Path nodeFolder, long generation, HighWaterMark mark)
      throws IOException {
    records = RecordLog.open(disk, nodeFolder.resolve(FOLDER));
    this.generation = generation;
    this.mark = mark;
  }

  /**
   * Reads all records, and returns the summaries of the live ones. Call it once, first.
   *
   * @param fresh whether this is the node's first start in its cluster, or after a wipe
   * @throws QuarantinedException if the file is an older copy
   */
  public List<KeyVersions> recover(boolean fresh) throws IOException {
    if (fresh && records.lastIndex() == 0) {
      mark.clear();
      mark.advance(end());
    }
    mark.requireReached(end());
    Map<Slot, KeyVersions> live = new LinkedHashMap<>();
    for (long index = records.firstIndex(); index <= records.lastIndex(); index++) {
      KeyVersions state = read(index);
      place(state, index);
      live.remove(Slot.of(state));
      if (state.getVersionsCount() > 0) {
        live.put(Slot.of(state), Siblings.summary(state));
      }
    }
    return List.copyOf(live.values());
  }

  /** The term of a record is the generation that wrote it. */
  private HighWaterMark.Position end() {
    long last = records.lastIndex();
    return new HighWaterMark.Position(last == 0 ? generation : records.term(last), last);
  }

  private KeyVersions read(long index) throws IOException {
    return KeyVersions.parseFrom(Objects.requireNonNull(records.get(index)).payload());
  }

  private void place(KeyVersions state, long index) {
    Slot slot = Slot.of(state);
    boolean live = state.getVersionsCount() > 0;
    Place old =
        live ? places.put(slot, new Place(index, state.getSerializedSize())) : places.remove(slot);
    liveBytes += (live ? state.getSerializedSize() : 0) - (old == null ? 0 : old.bytes());
    if (old != null && largeSizes.remove(old.bytes())) {
      cached = null;
    }
    if (state.getSerializedSize() > COMPACTED_BYTES) {
      largeSizes.add(state.getSerializedSize());
    }
  }

  KeyVersions load(KeyVersions summary) throws IOException {
    Slot slot = Slot.of(summary);
    KeyVersions pending = unwritten.get(slot);
    if (pending != null) {
      return pending;
    }
    Place place = Objects.requireNonNull(places.get(slot));
    if (place.bytes() <= COMPACTED_BYTES) {
      return read(place.index());
    }
    if (cached == null || !Slot.of(cached).equals(slot)) {
      cached = read(place.index());
    }
    return cached;
  }

  /** The state is durable after the next {@link #force}. */
  void save(KeyVersions state) {
    unwritten.put(Slot.of(state), state);
    unwrittenBytes += state.getSerializedSize();
  }

  long unwrittenBytes() {
    return unwrittenBytes;
  }

  /** Writes all saved states with one fsync. */
  void force() throws IOException {
    if (!unwritten.isEmpty()) {
      append(List.copyOf(unwritten.values()));
      unwritten.clear();
      unwrittenBytes = 0;
    }
  }

  private void append(List<KeyVersions> states) throws IOException {
    List<RecordLog.Entry> entries = new ArrayList<>();
    for (KeyVersions state : states) {
      long index = records.lastIndex() + entries.size() + 1;
      entries.add(new RecordLog.Entry(index, generation, state.toByteArray()));
      place(state, index);
    }
    records.append(entries);
    mark.advance(end());
  }

  /** The free space that {@link #compact} may need; 0 while less than half of the file is dead. */
  long compactionBytes() {
    long largest = largeSizes.isEmpty() ? COMPACTED_BYTES : largeSizes.elementSet().last();
    return records.bytes() > 2 * liveBytes + SLACK_BYTES ? COMPACTED_BYTES + largest : 0;
  }

  /**
   * Frees the oldest records. A removal among them can go, because all older records go too. The
   * last record stays, because {@link #end} needs its term.
   */
  void compact() throws IOException {
    List<KeyVersions> live = new ArrayList<>();
    long index = records.firstIndex();
    for (long bytes = 0; bytes < COMPACTED_BYTES && index < records.lastIndex(); index++) {
      KeyVersions state = read(index);
      bytes += state.getSerializedSize();
      Place place = places.get(Slot.of(state));
      if (place != null && place.index() == index) {
        live.add(state);
      }
    }
    append(live);
    records.truncatePrefix(index);
  }

  /** Whether {@link #markCaughtUp} was called for this file. */
  public boolean isCaughtUp() {
    return records.stamp() != 0;
  }

  void markCaughtUp() throws IOException {
    force();
    records.stamp(1);
  }

  @Override
  public void close() throws IOException {
    records.close();
  }
}
