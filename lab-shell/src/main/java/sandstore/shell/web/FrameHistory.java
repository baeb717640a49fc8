// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The frames of one cluster, in compressed segments. Beyond its limit, it drops the oldest segment.
 * Not thread-safe.
 */
final class FrameHistory {
  /** A browser unpacks and merges this much in a few milliseconds. */
  private static final int SEGMENT_BYTES = 256 << 10;

  /**
   * Consecutive frames. The first one has the whole state.
   *
   * @param n the number of the first frame
   * @param t its time, in milliseconds
   */
  record Segment(long n, long t, ByteString gzip) {}

  private final long maxBytes;
  private final Deque<Segment> closed = new ArrayDeque<>();
  private final ByteArrayOutputStream open = new ByteArrayOutputStream();
  private long openNumber;
  private long openMillis;
  private long bytes;

  FrameHistory(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Adds a frame: as a patch, or with the whole state if it begins a segment. */
  void add(long n, long t, byte[] patch, Supplier<byte[]> whole) {
    if (open.size() >= SEGMENT_BYTES) {
      closed.add(openSegment());
      bytes += closed.getLast().gzip().size();
      open.reset();
      while (bytes > maxBytes) {
        bytes -= closed.remove().gzip().size();
      }
    }
    if (open.size() == 0) {
      openNumber = n;
      openMillis = t;
    }
    open.writeBytes(open.size() == 0 ? whole.get() : patch);
  }

  private Segment openSegment() {
    return new Segment(
        openNumber, openMillis, ByteString.copyFrom(PageJson.gzip(open.toByteArray())));
  }

  /** The time of the oldest frame that is left. */
  long firstMillis() {
    return closed.isEmpty() ? openMillis : closed.getFirst().t();
  }

  /** The last segment that begins at or before a time or frame; empty if that moment is gone. */
  Optional<Segment> find(boolean byTime, long value) {
    if (value >= (byTime ? openMillis : openNumber)) {
      return Optional.of(openSegment());
    }
    return closed.stream().filter(s -> (byTime ? s.t() : s.n()) <= value).reduce((a, b) -> b);
  }

  List<Segment> all() {
    return Stream.concat(closed.stream(), Stream.of(openSegment())).toList();
  }
}
