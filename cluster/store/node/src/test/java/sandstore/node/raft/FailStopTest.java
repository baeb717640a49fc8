// SPDX-License-Identifier: Apache-2.0
package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.node.journal.QuarantinedException;
import sandstore.proto.Event;

class FailStopTest {
  private final List<Event> events = new ArrayList<>();

  /** For each halt, the number of events that were reported before it. */
  private final List<Integer> halts = new ArrayList<>();

  private final FailStop failStop =
      new FailStop(event -> events.add(event.build()), () -> halts.add(events.size()));

  @Test
  void reportsTheFirstFailureAndThenHaltsOnce() {
    failStop.damaged(new QuarantinedException("log", "entry 7 has a wrong checksum"));
    failStop.diskFailed(Path.of("log"), new IOException("Input/output error"));

    assertThat(halts).containsExactly(1);
    assertThat(events)
        .extracting(event -> event.getQuarantined().getReason())
        .containsExactly("entry 7 has a wrong checksum");
  }

  @Test
  void leavesClassNamesOutOfTheReason() {
    failStop.broken("state machine", new IllegalStateException(new IOException("no such entry")));

    assertThat(events.get(0).getQuarantined().getReason()).isEqualTo("no such entry");
  }

  @Test
  void describesAFailureWithoutAMessage() {
    failStop.diskFailed(Path.of("log"), new ClosedChannelException());

    assertThat(events.get(0).getDiskFailed().getProblem()).isEqualTo("Java gave no reason");
  }

  @Test
  void ignoresFailuresDuringAShutdown() {
    failStop.disable();
    failStop.diskFailed(Path.of("log"), new ClosedChannelException());

    assertThat(halts).isEmpty();
    assertThat(events).isEmpty();
  }
}
