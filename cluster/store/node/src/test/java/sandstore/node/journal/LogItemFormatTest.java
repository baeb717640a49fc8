package sandstore.node.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import sandstore.node.disk.CrashDisk;
import sandstore.proto.LogItem;
import sandstore.proto.MakeFolder;
import sandstore.proto.Operation;

/** Looking at a log while it changes, or is damaged. */
class LogItemFormatTest {
  private static RecordLog log(int entries) throws IOException {
    RecordLog log = RecordLog.open(new CrashDisk(), Path.of("/log"));
    byte[] payload =
        Operation.newBuilder()
            .setMakeFolder(MakeFolder.newBuilder().setPath("/a"))
            .build()
            .toByteArray();
    log.append(
        LongStream.rangeClosed(1, entries)
            .mapToObj(i -> new RecordLog.Entry(i, 7, payload))
            .toList());
    return log;
  }

  @Test
  void entriesThatAreCompactedMeanwhileAreLeftOut() throws IOException {
    try (RecordLog log = log(5)) {
      List<LogItem> items =
          LogItemFormat.list(
              log,
              log.lastIndex(),
              1,
              10,
              index -> {
                log.truncatePrefix(4);
                return LogItemFormat.read(log, index);
              });
      assertThat(items).extracting(LogItem::getIndex).containsExactly(4L, 5L);
    }
  }

  @Test
  void aDamagedEntryIsShownAsUnreadable() throws IOException {
    try (RecordLog log = log(3)) {
      List<LogItem> items =
          LogItemFormat.list(
              log,
              log.lastIndex(),
              0,
              10,
              index -> {
                if (index == 2) {
                  throw new QuarantinedException("log", "bad checksum");
                }
                return LogItemFormat.read(log, index);
              });
      assertThat(items)
          .extracting(LogItem::getKind)
          .containsExactly("MakeFolder", "unreadable", "MakeFolder");
      assertThat(items.get(1).getTerm()).isEqualTo(7);
    }
  }
}
