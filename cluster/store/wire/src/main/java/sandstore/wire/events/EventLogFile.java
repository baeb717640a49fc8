package sandstore.wire.events;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import sandstore.proto.Event;

/**
 * Reads the {@code events.log} of a node that is dead, paused, or alive and writing. Leaves the
 * file as it is.
 */
public final class EventLogFile {
  /** In the node's folder. */
  public static final String NAME = "events.log";

  /** A log without events. */
  public static final EventLogFile EMPTY = new EventLogFile(ByteBuffer.allocate(0));

  private final ByteBuffer ring;

  /** Reads from a buffer with the content of such a file. */
  public EventLogFile(ByteBuffer ring) {
    this.ring = ring;
  }

  /** Maps the file into memory. Returns {@link #EMPTY} if the file does not exist. */
  public static EventLogFile open(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      return new EventLogFile(channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size()));
    } catch (NoSuchFileException e) {
      return EMPTY;
    }
  }

  /**
   * Returns the events of one incarnation that follow a sequence number, oldest first. Skips a
   * half-written last event. It reads only the segments that can hold such events, because a full
   * ring has about 100,000.
   *
   * @throws UncheckedIOException if a record is not an event
   */
  public List<Event> after(long incarnation, long sequence) {
    return RingFormat.read(ring, first -> isAtOrBefore(parse(first), incarnation, sequence + 1))
        .stream()
        .map(EventLogFile::parse)
        .filter(event -> event.getIncarnation() == incarnation && event.getSequence() > sequence)
        .toList();
  }

  private static boolean isAtOrBefore(Event event, long incarnation, long sequence) {
    return event.getIncarnation() == incarnation
        ? event.getSequence() <= sequence
        : event.getIncarnation() < incarnation;
  }

  private static Event parse(byte[] record) {
    try {
      return Event.parseFrom(record);
    } catch (InvalidProtocolBufferException e) {
      throw new UncheckedIOException("a record has a valid checksum but is not an event", e);
    }
  }
}
