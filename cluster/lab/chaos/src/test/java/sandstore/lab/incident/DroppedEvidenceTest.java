// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import sandstore.lab.event.LabEvent;
import sandstore.proto.Event;
import sandstore.proto.ReplicaCorrupt;

class DroppedEvidenceTest {
  @Test
  void remembersOnlyTheEventsThatShowTheFault() {
    IncidentEvidence evidence = new IncidentEvidence(new CorruptChunk(), "node2", 10);
    Event.Builder corrupt =
        Event.newBuilder().setReplicaCorrupt(ReplicaCorrupt.getDefaultInstance());
    evidence.observe(new LabEvent(11, 0, corrupt.setNode("node1").build()));
    evidence.observe(new LabEvent(12, 0, corrupt.setNode("node2").build()));
    assertThat(LongStream.range(0, 20).filter(evidence::includes)).containsExactly(12L);
  }
}
