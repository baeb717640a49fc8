package sandstore.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import sandstore.lab.reply.CommandResult;

final class CompletedChangesTest {
  private static final CommandResult REFUSED = new CommandResult(2, "no", "hint");

  private final CompletedChanges changes = new CompletedChanges();

  @Test
  void aRefusalBeforeTheFirstChangeStays() {
    assertThat(changes.addTo(REFUSED)).isEqualTo(REFUSED);
  }

  @Test
  void aRefusalAfterAChangeIsAFailureThatListsTheChanges() {
    changes.add("kill", "node1");
    changes.add("restart", "node1");
    changes.add("kill", "node2");

    assertThat(changes.addTo(REFUSED))
        .isEqualTo(
            new CommandResult(1, "no; already done: kill node1, node2; restart node1", "hint"));
  }

  @Test
  void anUnknownOutcomeStaysUnknownAndALongListIsCounted() {
    for (int run = 1; run <= 12; run++) {
      changes.add("run", String.valueOf(run));
    }

    assertThat(changes.addTo(new CommandResult(3, "lost", "")))
        .isEqualTo(
            new CommandResult(
                3, "lost; already done: run 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 and 2 more", ""));
  }
}
