package sandstore.lab.record;

import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.output.OutputDraft;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.ViewCodec;

/** Writes a recording. The file appears when the writer is closed. Not thread-safe. */
public final class RecordingWriter implements Closeable {
  private final OutputDraft draft;
  private final DataOutputStream out;
  private long events;
  private long last;
  private long bytes;
  private boolean damaged;

  /**
   * @param start the view before the first event
   * @param order of the last event before it
   */
  public RecordingWriter(OutputFile file, ClusterView start, long order, long nowNanos)
      throws IOException {
    this(file.open(), start, order, nowNanos);
  }

  /** For a file in the lab's home. */
  public RecordingWriter(Path file, ClusterView start, long order, long nowNanos)
      throws IOException {
    this(OutputFile.replacing(file), start, order, nowNanos);
  }

  RecordingWriter(OutputDraft draft, ClusterView start, long order, long nowNanos)
      throws IOException {
    this.draft = draft;
    this.out = new DataOutputStream(draft.stream());
    this.last = order;
    try {
      out.write(RecordingFormat.MAGIC);
      write(frame(order, nowNanos, ViewCodec.of(start).toByteArray()));
    } catch (IOException e) {
      draft.close();
      throw e;
    }
  }

  /** What a file holds. */
  public record Written(long events, long bytes) {}

  /** Writes the events of a timeline that no longer grows, without local paths. */
  public static Written save(OutputFile file, EventTimeline timeline, PathRedactor paths)
      throws IOException {
    long last = timeline.last();
    long first = timeline.first();
    // Find the oldest event whose view is still available.
    while (first > 1 && first <= last && timeline.viewAt(first).topology().isEmpty()) {
      first++;
    }
    long begin = first == 1 ? 0 : first;
    long nanos = timeline.event(Math.max(1, begin)).map(LabEvent::receivedNanos).orElse(0L);
    ClusterView start = begin == 0 ? ClusterView.EMPTY : timeline.viewAt(begin);
    RecordingWriter writer = new RecordingWriter(file, paths.removeFrom(start), begin, nanos);
    try (writer) {
      for (long i = begin + 1; i <= last; i++) {
        writer.add(paths.removeFrom(timeline.event(i).orElseThrow()));
      }
    }
    return writer.written();
  }

  /** The order must be one more than the last one's. */
  public void add(LabEvent event) throws IOException {
    if (event.order() != last + 1) {
      throw new IOException("events between e" + last + " and e" + event.order() + " are missing");
    }
    last = event.order();
    events++;
    write(frame(event.order(), event.receivedNanos(), event.event().toByteArray()));
  }

  public long events() {
    return events;
  }

  /** Call it after {@link #close}. */
  Written written() {
    return new Written(events, bytes);
  }

  static byte[] frame(long order, long nanos, byte[] message) {
    ByteBuffer stamp = ByteBuffer.allocate(RecordingFormat.STAMP).putLong(order).putLong(nanos);
    CRC32C crc = new CRC32C();
    crc.update(stamp.array());
    crc.update(message);
    return ByteBuffer.allocate(RecordingFormat.HEAD + RecordingFormat.STAMP + message.length)
        .putInt(message.length)
        .putInt((int) crc.getValue())
        .put(stamp.array())
        .put(message)
        .array();
  }

  private void write(byte[] frame) throws IOException {
    damaged = true; // unless the whole frame is written
    out.write(frame);
    damaged = false;
  }

  /** Writes the end, and gives the file its name. After a failed write, it makes no file. */
  @Override
  public void close() throws IOException {
    try (draft) {
      if (damaged) {
        return;
      }
      byte[] count = ByteBuffer.allocate(Long.BYTES).putLong(events).array();
      CRC32C crc = new CRC32C();
      crc.update(count);
      out.writeInt(RecordingFormat.END);
      out.writeInt((int) crc.getValue());
      out.write(count);
      bytes = draft.commit();
    }
  }
}
