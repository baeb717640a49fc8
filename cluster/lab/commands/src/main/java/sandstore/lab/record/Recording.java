package sandstore.lab.record;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.event.OlderEvents;
import sandstore.lab.output.OutputDraft;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TextFile;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EventFold;
import sandstore.lab.view.ViewCodec;
import sandstore.proto.Event;
import sandstore.proto.Picture;

/** A recording whose checksums and length were verified. Thread-safe. */
public final class Recording implements EventTimeline {
  private static final int EVENTS_PER_VIEW = 1000;

  private final ByteBuffer file;
  private final long start;
  private final int count;
  private final int[] offsets;
  private final ClusterView[] views;
  private final List<String> notes;
  private ClusterView cachedView;
  private long cachedOrder;

  private Recording(ByteBuffer file, long start, int count, int[] offsets, Picture picture) {
    ClusterView first = ViewCodec.view(picture, start);
    this.notes = List.copyOf(picture.getNotesList());
    this.file = file;
    this.start = start;
    this.count = count;
    this.offsets = offsets;
    this.views = new ClusterView[count / EVENTS_PER_VIEW + 1];
    views[0] = first;
    cachedView = first;
    cachedOrder = start;
  }

  /**
   * Reads and verifies a file.
   *
   * @throws UsageException if it is not a recording, is damaged, or has an unknown version
   */
  public static Recording read(Path path) throws IOException {
    String name = Style.sanitize(String.valueOf(path.getFileName()));
    try (FileChannel channel = FileChannel.open(path)) {
      long size = channel.size();
      if (size > Integer.MAX_VALUE) {
        throw new UsageException(name + " is larger than 2 GiB", "record less at a time");
      }
      ByteBuffer file = channel.map(FileChannel.MapMode.READ_ONLY, 0, size);
      return read(name, file);
    }
  }

  /**
   * Like {@link #read(Path)}, for bytes in memory.
   *
   * @param name for error messages
   */
  public static Recording read(String name, byte[] bytes) {
    return read(name, ByteBuffer.wrap(bytes));
  }

  private static Recording read(String name, ByteBuffer file) {
    verifyMagic(name, file);
    int at = RecordingFormat.MAGIC.length;
    int[] offsets = new int[1024];
    int frames = 0;
    long start = 0;
    while (true) {
      int length = frameLength(name, file, at, frames);
      if (length == RecordingFormat.END) {
        break;
      }
      verifyChecksum(name, file, at, RecordingFormat.STAMP + length, frames);
      long order = file.getLong(at + RecordingFormat.HEAD);
      if (frames == 0) {
        start = order;
      } else if (order != start + frames) {
        throw damaged(name, "event " + frames + " is out of order");
      }
      if (frames == offsets.length) {
        offsets = Arrays.copyOf(offsets, 2 * offsets.length);
      }
      offsets[frames++] = at;
      at += RecordingFormat.HEAD + RecordingFormat.STAMP + length;
    }
    verifyChecksum(name, file, at, Long.BYTES, frames);
    long count = file.getLong(at + RecordingFormat.HEAD);
    if (frames == 0 || count != frames - 1) {
      throw damaged(name, "it should hold " + count + " events and holds " + (frames - 1));
    }
    if (at + RecordingFormat.HEAD + Long.BYTES != file.capacity()) {
      throw damaged(name, "it has extra bytes after its end");
    }
    try {
      Picture picture = OlderEvents.complete(Picture.parseFrom(message(file, offsets[0])));
      return new Recording(file, start, (int) count, offsets, picture);
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      throw damaged(name, "its initial state cannot be read");
    }
  }

  private static void verifyMagic(String name, ByteBuffer file) {
    byte[] first = new byte[Math.min(file.capacity(), 16)];
    file.get(0, first);
    byte[] magic = Arrays.copyOf(first, RecordingFormat.MAGIC.length);
    boolean whole = first.length >= magic.length;
    int family = RecordingFormat.FAMILY.length;
    if (!whole || !Arrays.equals(magic, 0, family, RecordingFormat.FAMILY, 0, family)) {
      TextFile.refuseOtherKinds(name, first);
      throw new UsageException(name + " is not a recording of this lab", "record FILE makes one");
    }
    if (!Arrays.equals(magic, RecordingFormat.MAGIC)) {
      throw new UsageException(
          name + " is a recording of version " + (char) magic[family] + ", and this lab knows 1",
          "play it with the lab that made it");
    }
  }

  private static int frameLength(String name, ByteBuffer file, int at, int frames) {
    if (file.capacity() - at < RecordingFormat.HEAD) {
      throw cutOff(name, frames);
    }
    int length = file.getInt(at);
    if (length < RecordingFormat.END || length > RecordingFormat.MAX_MESSAGE_BYTES) {
      throw damaged(name, "the length of event " + frames + " is invalid");
    }
    return length;
  }

  private static void verifyChecksum(String name, ByteBuffer file, int at, int length, int frames) {
    if (file.capacity() - at - RecordingFormat.HEAD < length) {
      throw cutOff(name, frames);
    }
    CRC32C crc = new CRC32C();
    crc.update(file.slice(at + RecordingFormat.HEAD, length));
    if ((int) crc.getValue() != file.getInt(at + Integer.BYTES)) {
      throw damaged(name, "event " + frames + " does not match its checksum");
    }
  }

  private static UsageException cutOff(String name, int frames) {
    return new UsageException(
        name + " was cut off after " + Math.max(0, frames - 1) + " events",
        "a recording is complete once the command that writes it has ended");
  }

  private static UsageException damaged(String name, String how) {
    return new UsageException(name + " is damaged: " + how, "take another copy of it");
  }

  private static ByteBuffer message(ByteBuffer file, int at) {
    int from = at + RecordingFormat.HEAD + RecordingFormat.STAMP;
    return file.slice(from, file.getInt(at));
  }

  /** The same recording without local paths, in the format of the file. */
  public byte[] without(PathRedactor paths) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var writer =
        new RecordingWriter(
            OutputDraft.into(bytes), paths.removeFrom(viewAt(start)), start, nanos(start))) {
      for (long order = first(); order <= last(); order++) {
        writer.add(paths.removeFrom(event(order).orElseThrow()));
      }
    }
    return notes.isEmpty() ? bytes.toByteArray() : read("", bytes.toByteArray()).withNotes(notes);
  }

  /** A recording without a cluster and without events. */
  public static Recording empty() throws IOException {
    var bytes = new ByteArrayOutputStream();
    new RecordingWriter(OutputDraft.into(bytes), ClusterView.EMPTY, 0, 0).close();
    return read("", bytes.toByteArray());
  }

  /** The lines of {@link #withNotes}. They change no view. */
  public List<String> notes() {
    return notes;
  }

  /** The same recording with other notes, in the format of the file. */
  public byte[] withNotes(List<String> lines) throws IOException {
    ByteBuffer picture = message(file, offsets[0]);
    int rest = offsets[0] + RecordingFormat.HEAD + RecordingFormat.STAMP + picture.remaining();
    Picture noted = Picture.parseFrom(picture).toBuilder().clearNotes().addAllNotes(lines).build();
    byte[] first = RecordingWriter.frame(start, nanos(start), noted.toByteArray());
    return ByteBuffer.allocate(offsets[0] + first.length + file.capacity() - rest)
        .put(RecordingFormat.MAGIC)
        .put(first)
        .put(file.slice(rest, file.capacity() - rest))
        .array();
  }

  public long events() {
    return count;
  }

  @Override
  public long first() {
    return start + 1;
  }

  @Override
  public long last() {
    return start + count;
  }

  @Override
  public Optional<LabEvent> event(long order) {
    if (order <= start || order > last()) {
      return Optional.empty();
    }
    int at = offsets[(int) (order - start)];
    try {
      return Optional.of(new LabEvent(order, nanos(order), Event.parseFrom(message(file, at))));
    } catch (InvalidProtocolBufferException e) {
      return Optional.of(new LabEvent(order, nanos(order), Event.getDefaultInstance()));
    }
  }

  /** When the event was received, on the clock of the lab that recorded. */
  public long nanos(long order) {
    long there = Math.max(start, Math.min(last(), order));
    return file.getLong(offsets[(int) (there - start)] + RecordingFormat.HEAD + Long.BYTES);
  }

  @Override
  public synchronized ClusterView viewAt(long order) {
    long wanted = Math.max(start, Math.min(last(), order));
    int slot = (int) ((wanted - start) / EVENTS_PER_VIEW);
    while (views[slot] == null) {
      slot--;
    }
    long from = start + (long) slot * EVENTS_PER_VIEW;
    ClusterView view = views[slot];
    if (cachedOrder <= wanted && cachedOrder > from) {
      from = cachedOrder;
      view = cachedView;
    }
    for (long i = from + 1; i <= wanted; i++) {
      view = EventFold.fold(view, event(i).orElseThrow().event());
      if ((i - start) % EVENTS_PER_VIEW == 0) {
        views[(int) ((i - start) / EVENTS_PER_VIEW)] = view;
      }
    }
    cachedView = view;
    cachedOrder = wanted;
    return view;
  }
}
