package sandstore.node.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.node.disk.CrashDisk;
import sandstore.proto.EntrySummary;
import sandstore.proto.LogItem;
import sandstore.proto.MakeFolder;
import sandstore.proto.Operation;
import sandstore.wire.events.EntrySummaries;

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

  private static EntrySummary summary(String operation) throws IOException {
    Operation parsed = TextFormat.parse(operation, Operation.class);
    return LogItemFormat.summary(
        LogItemFormat.item(1, 1, parsed.toByteString().asReadOnlyByteBuffer()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          commit_file { path: '/a b' }                | /a b          | CommitFile /a b
          remove { path: '/"a" -> b ' }               | `/"a" -> b `  | Remove /"a" -> b
          rename { from: '/a /b' to: '/c' }           | /a /b,/c      | Rename /a /b /c
          rename { from: '/a' to: '/b /c' }           | /a,/b /c      | Rename /a /b /c
          copy_file { from: '/a' to: '/b' }           | /a,/b         | CopyFile /a /b
          join_files { path: '/bucket/my key' }       | /bucket/my key | JoinFiles /bucket/my key
          remove_versions { path: '/bucket/k' }       | /bucket/k     | RemoveVersions /bucket/k
          open_session { client: '/a' }               | ``            | OpenSession /a
          admit_node { node: 'node4' }                | ``            | AdmitNode node4
          register_node { }                           | ``            | RegisterNode
          """)
  void aSummaryHasTheWholePathsAndItsReleasedLabel(String operation, String paths, String label)
      throws IOException {
    assertThat(String.join(",", summary(operation).getPathsList())).isEqualTo(paths);
    assertThat(EntrySummaries.label(summary(operation))).isEqualTo(label);
  }

  @Test
  void aVeryLongPathIsNotCut() throws IOException {
    String path = "/long name".repeat(400);
    assertThat(summary("make_folder { path: '" + path + "' }").getPathsList())
        .containsExactly(path);
  }

  @Test
  void aBatchOfRemovalsNamesItsFirstPaths() throws IOException {
    EntrySummary batch =
        summary(
            "remove_objects { removals { remove_versions { path: '/b/old' } }"
                + " removals { remove { path: '/b/k' } }".repeat(999)
                + " }");
    assertThat(batch.getPathsList()).hasSize(10).startsWith("/b/old", "/b/k");
    assertThat(EntrySummaries.label(batch)).isEqualTo("RemoveObjects");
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
