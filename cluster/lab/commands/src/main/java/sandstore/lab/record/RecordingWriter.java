package sandstore.lab.record;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.ViewCodec;
import sandstore.wire.file.DurableFiles;

/**
 * Writes a recording to {@code NAME.unfinished}, and renames it when it is complete. Not
 * thread-safe.
 */
public final class RecordingWriter implements Closeable {
  private final Path file;
  private final Path unfinished;
  private final DataOutputStream out;
  private long events;
  private long last;

  /**
   * @param start the view before the first event
   * @param order of the last event before it
   */
  public RecordingWriter(Path file, ClusterView start, long order, long nowNanos)
      throws IOException {
    this.file = file;
    this.unfinished = file.resolveSibling(file.getFileName() + ".unfinished");
    this.out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(unfinished)));
    this.last = order;
    out.write(RecordingFormat.MAGIC);
    frame(order, nowNanos, ViewCodec.of(start).toByteArray());
  }

  /** Writes the events that the log keeps now, and returns their number. */
  public static long save(Path file, EventLog log) throws IOException {
    EventTimeline timeline = log.snapshot();
    long last = timeline.last();
    long first = timeline.first();
    // Find the oldest event whose view is still available.
    while (first > 1 && first <= last && timeline.viewAt(first).topology().isEmpty()) {
      first++;
    }
    long begin = first == 1 ? 0 : first;
    long nanos = timeline.event(Math.max(1, begin)).map(LabEvent::receivedNanos).orElse(0L);
    ClusterView start = begin == 0 ? ClusterView.EMPTY : timeline.viewAt(begin);
    try (RecordingWriter writer = new RecordingWriter(file, start, begin, nanos)) {
      for (long i = begin + 1; i <= last; i++) {
        writer.add(timeline.event(i).orElseThrow());
      }
      return writer.events;
    }
  }

  /** The order must be one more than the last one's. */
  public void add(LabEvent event) throws IOException {
    if (event.order() != last + 1) {
      throw new IOException("events between e" + last + " and e" + event.order() + " are missing");
    }
    last = event.order();
    events++;
    frame(event.order(), event.receivedNanos(), event.event().toByteArray());
  }

  public long events() {
    return events;
  }

  private void frame(long order, long nanos, byte[] message) throws IOException {
    ByteBuffer stamp = ByteBuffer.allocate(RecordingFormat.STAMP).putLong(order).putLong(nanos);
    CRC32C crc = new CRC32C();
    crc.update(stamp.array());
    crc.update(message);
    out.writeInt(message.length);
    out.writeInt((int) crc.getValue());
    out.write(stamp.array());
    out.write(message);
  }

  /** Writes the end, and gives the file its name. */
  @Override
  public void close() throws IOException {
    try (out) {
      byte[] count = ByteBuffer.allocate(Long.BYTES).putLong(events).array();
      CRC32C crc = new CRC32C();
      crc.update(count);
      out.writeInt(RecordingFormat.END);
      out.writeInt((int) crc.getValue());
      out.write(count);
    }
    DurableFiles.rename(unfinished, file);
  }
}
