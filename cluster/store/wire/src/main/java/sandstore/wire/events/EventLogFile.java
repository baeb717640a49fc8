package sandstore.wire.events;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import sandstore.proto.Event;

/**
 * Reads the {@code events.log} of a node that is dead, paused, or alive and writing. Leaves the
 * file as it is.
 */
public final class EventLogFile {
  /** In the node's folder. */
  public static final String NAME = "events.log";

  private EventLogFile() {}

  /**
   * Returns the events in the ring, oldest first, over all incarnations. Skips a half-written last
   * event. Returns an empty list if the file does not exist.
   */
  public static List<Event> read(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      return parse(RingFormat.read(channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size())));
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  /** Like {@link #read(Path)}, for the content of such a file. */
  public static List<Event> read(byte[] content) throws IOException {
    return parse(RingFormat.read(ByteBuffer.wrap(content)));
  }

  /** Each record is one event. */
  public static List<Event> parse(List<byte[]> records) {
    List<Event> events = new ArrayList<>(records.size());
    for (byte[] record : records) {
      try {
        events.add(Event.parseFrom(record));
      } catch (InvalidProtocolBufferException e) {
        throw new UncheckedIOException("a record has a valid checksum but is not an event", e);
      }
    }
    return events;
  }
}
