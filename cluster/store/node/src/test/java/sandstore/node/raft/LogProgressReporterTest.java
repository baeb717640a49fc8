package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.node.metadata.Namespace;
import sandstore.proto.Event;

class LogProgressReporterTest {
  private final List<Event> reported = new ArrayList<>();
  private final LogProgressReporter progress =
      new LogProgressReporter(event -> reported.add(event.build()));

  private List<Long> commits() {
    return reported.stream()
        .filter(Event::hasCommitAdvanced)
        .map(e -> e.getCommitAdvanced().getTo())
        .toList();
  }

  /**
   * A node that starts hears at once how far the others have committed, and applies its log from
   * the beginning.
   */
  @Test
  void whatAStateHasSaidIsNotTakenBackByTheFirstStepOfApplying() {
    progress.update(1205, 0, Namespace.EMPTY);

    progress.advance(2, 2, Namespace.EMPTY);

    assertThat(commits()).containsExactly(1205L);
    assertThat(reported).filteredOn(Event::hasApplied).hasSize(1);
    assertThat(reported.get(1).getApplied().getTo()).isEqualTo(2);
  }

  @Test
  void aStepIsReportedAndAnEarlierOneIsNot() {
    progress.advance(5, 4, Namespace.EMPTY);
    progress.advance(3, 3, Namespace.EMPTY);

    assertThat(commits()).containsExactly(5L);
  }
}
