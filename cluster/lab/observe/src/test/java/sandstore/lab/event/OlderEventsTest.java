// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.event;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.proto.EntrySummary;
import sandstore.proto.Event;
import sandstore.proto.ExitReason;
import sandstore.proto.Picture;
import sandstore.proto.Quarantined;
import sandstore.proto.ReplicaOutcome;
import sandstore.wire.events.EntrySummaries;

class OlderEventsTest {
  /** The event as the lab sees it. */
  private static Event completed(String text) throws IOException {
    return new LabEvent(1, 0, TextFormat.parse(text, Event.class)).event();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          CommitFile /a b        | kind: 'CommitFile' paths: '/a b'
          CommitFile /a /b       | kind: 'CommitFile' paths: '/a /b'
          Remove /"a" -> b       | kind: 'Remove' paths: '/"a" -> b'
          Rename /a b /c d       | kind: 'Rename' paths: ['/a b', '/c d']
          CopyFile /a /b         | kind: 'CopyFile' paths: ['/a', '/b']
          Rename /a /b /c        | kind: 'Rename' subject: '/a /b /c'
          CommitFile ~/a         | kind: 'CommitFile' subject: '~/a'
          OpenSession /my client | kind: 'OpenSession' subject: '/my client'
          write 2                | kind: 'write' subject: '2'
          RemoveObjects          | kind: 'RemoveObjects'
          """)
  void aLabelBecomesASummaryWithTheSameLabel(String label, String fields) throws IOException {
    EntrySummary summary = TextFormat.parse(fields, EntrySummary.class);
    String labels = " { operations: ['nothing', '" + label + "'] }";
    assertThat(
            List.of(
                completed("entries_appended" + labels).getEntriesAppended().getSummaries(1),
                completed("entries_truncated" + labels).getEntriesTruncated().getSummaries(1),
                completed("contents_surveyed { entries { text: '" + label + "' } }")
                    .getContentsSurveyed()
                    .getEntries(0)
                    .getSummary()))
        .containsOnly(summary);
    assertThat(EntrySummaries.label(summary)).isEqualTo(label);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "entries_appended { operations: 'Remove /a' summaries { kind: 'Restore' } }",
        "entries_truncated { operations: 'Remove /a' summaries { kind: 'Restore' } }",
        "contents_surveyed { entries { text: 'Remove /a' summary { kind: 'Restore' } } }",
        "node_exited { cause: 'killed by the lab' by_lab: false reason {} }",
        "chunk_written { replicas { problem: 'not reached' unreached: false } }",
        "operation_failed { failure { message: '/it cannot be read: full' unreadable: false } }",
        "node_state { quarantined: 'log: a' quarantines { what: 'peer' } }",
        "leader_stepped { reason: 'it hands leadership over' transfer: false deposed: true }",
        "leader_stepped { reason: 'it saw a higher term' transfer: true deposed: false }"
      })
  void theFieldDecidesAndNotTheText(String event) throws IOException {
    assertThat(completed(event)).isEqualTo(TextFormat.parse(event, Event.class));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          killed by the lab                           | KILLED      | ''
          its power was cut by the lab                | POWER_CUT   | ''
          stopped by the lab: the disk failed, EIO    | STOPPED     | the disk failed, EIO
          exit status 2: the port is taken            | REFUSED     | the port is taken
          exit status 2: no space left on the disk: a | NO_SPACE    | no space left on the disk: a
          exit status 2: node1 has lost its folder    | LOST_FOLDER | node1 has lost its folder
          it has lost its folder or its Raft log      | LOST_LOG    | ''
          its data was wiped, except its chunks       | KEPT_CHUNKS | ''
          exit status 1: /made by the lab             | OTHER       | ''
          """)
  void aCauseBecomesAReason(String cause, ExitReason.Kind kind, String detail) throws IOException {
    Picture picture = TextFormat.parse("nodes { exit_cause: '" + cause + "' }", Picture.class);

    assertThat(
            List.of(
                completed("node_exited { cause: '" + cause + "' }").getNodeExited().getReason(),
                OlderEvents.complete(picture).getNodes(0).getExitReason()))
        .containsOnly(ExitReason.newBuilder().setKind(kind).setDetail(detail).build());
  }

  @Test
  void anOlderQuarantineNamesItsPart() throws IOException {
    String state = "state { quarantined: 'log: entry 3: wrong checksum' }";
    Picture picture = TextFormat.parse("nodes { " + state + " }", Picture.class);

    assertThat(OlderEvents.complete(picture).getNodes(0).getState())
        .isEqualTo(completed("node_" + state).getNodeState())
        .extracting(whole -> whole.getQuarantines(0))
        .isEqualTo(
            TextFormat.parse("what: 'log' reason: 'entry 3: wrong checksum'", Quarantined.class));
  }

  @Test
  void anOlderFailureKeepsItsMeaning() throws IOException {
    Event write =
        completed(
            "chunk_written { replicas { problem: 'full' } replicas { problem: 'not reached through node1' } }");
    Event read = completed("operation_failed { failure { message: 'bytes 0..1 cannot be read' } }");

    assertThat(write.getChunkWritten().getReplicasList())
        .extracting(ReplicaOutcome::getUnreached)
        .containsExactly(false, true);
    assertThat(read.getOperationFailed().getFailure().getUnreadable()).isTrue();
  }

  @Test
  void anOlderExitKeepsItsMeaning() throws IOException {
    assertThat(completed("node_exited { cause: 'stopped by the lab' }").getNodeExited().getByLab())
        .isTrue();
    assertThat(
            completed("node_exited { cause: 'exit status 1: /made by the lab' }")
                .getNodeExited()
                .getByLab())
        .isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "it hands leadership over, true, false",
    "it saw a higher term, false, true",
    "it heard from a new leader, false, true",
    "it is stopping, false, false"
  })
  void anOlderStepDownKeepsItsMeaning(String reason, boolean transfer, boolean deposed)
      throws IOException {
    var step = completed("leader_stepped { reason: '" + reason + "' }").getLeaderStepped();
    assertThat(step.getTransfer()).isEqualTo(transfer);
    assertThat(step.getDeposed()).isEqualTo(deposed);
  }
}
