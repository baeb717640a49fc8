// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.proto.Event;

class EventLogFileTest {
  private static final int EVENTS_PER_SEGMENT = 10;

  private final ByteBuffer ring = ByteBuffer.allocate(RingFormat.SEGMENTS * 1024);
  private final EventLogFile log = new EventLogFile(ring);
  private long generation;

  private void addSegment(List<byte[]> records) {
    generation++;
    ByteBuffer segment = RingFormat.segment(ring, RingFormat.slot(generation));
    RingFormat.writeHeader(segment, generation);
    int offset = RingFormat.HEADER_BYTES;
    for (byte[] record : records) {
      offset = RingFormat.writeRecord(segment, generation, offset, record);
    }
  }

  private void addEvents(long incarnation, long first) {
    addSegment(
        events(incarnation, first, first + EVENTS_PER_SEGMENT - 1).stream()
            .map(Event::toByteArray)
            .toList());
  }

  private static List<Event> events(long incarnation, long first, long last) {
    return LongStream.rangeClosed(first, last)
        .mapToObj(sequence ->
            Event.newBuilder().setIncarnation(incarnation).setSequence(sequence).build())
        .toList();
  }

  @Test
  void findsTheLaterEventsOfAnIncarnationBetweenTwoOthers() {
    for (long incarnation = 1; incarnation <= 3; incarnation++) {
      addEvents(incarnation, 1);
      addEvents(incarnation, 11);
    }
    for (long sequence = -2; sequence <= 21; sequence++) {
      assertThat(log.after(2, sequence)).isEqualTo(events(2, Math.max(1, sequence + 1), 20));
    }
  }

  @Test
  void doesNotParseOlderSegments() {
    addSegment(List.of(new byte[] {-1}));
    addEvents(1, 11);
    assertThat(log.after(1, 10)).isEqualTo(events(1, 11, 20));
    assertThatThrownBy(() -> log.after(1, 9)).isInstanceOf(UncheckedIOException.class);
  }

  @Test
  void aMissingFileHasNoEvents(@TempDir Path folder) throws IOException {
    assertThat(EventLogFile.open(folder.resolve(EventLogFile.NAME)).after(1, 0)).isEmpty();
  }
}
