// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.eventtext.EventSentence;
import sandstore.shell.line.PromptDriver;

/** A learner breaks and repairs a real cluster on a screen of 80x24, without typing a command. */
@Tag("slow")
final class TouchTest {
  @TempDir Path folder;

  /** Uses only keys, or only the mouse. */
  private record Hand(PromptDriver screen, boolean mouse) {
    /** Waits for a text, and returns its last place: column and row from 1. */
    List<Integer> find(String text) {
      String shown = await().until(screen::screen, all -> all.contains(text));
      int at = shown.lastIndexOf(text);
      return List.of(at % 81 + 1, at / 81 + 1);
    }

    void click(String text) throws IOException {
      List<Integer> at = find(text);
      screen.types("\033[<0;%1$s;%2$sM\033[<0;%1$s;%2$sm".formatted(at.get(0), at.get(1)));
    }

    /** Presses a button such as {@code k kill}. */
    void act(String button, String command) throws IOException {
      screen.sees(button);
      if (mouse) {
        click(button);
      } else {
        screen.types(button.substring(0, 1));
      }
      screen.sees("› " + command);
    }

    /** The line of keys has the general actions only while nothing is selected. */
    void deselect() throws IOException {
      screen.types(mouse ? "\033[<0;1;2M\033[<0;1;2m" : "\033");
      await().until(screen::screen, all -> !all.contains("Details: "));
    }

    void select(String box, String keys, String details) throws IOException {
      if (mouse) {
        click(box);
      } else {
        screen.types(keys);
      }
      screen.sees(details);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void storesBreaksAndRepairs(boolean mouse) throws IOException {
    try (Lab lab = new LocalLab(TestNodes.withoutElections(folder));
        PromptDriver screen = new PromptDriver(lab, folder, new LabViews(lab, folder))) {
      lab.runOrThrow(
          "up raft; wait nodes.all(n, n.id == leader || health[leader][n.id] == 'alive') within 60s");
      screen.types("watch\r");
      Hand hand = new Hand(screen, mouse);
      hand.act("f write a file", "put --text hello /file1");
      screen.sees("committed → OK");
      replaceLeader(hand, lab);
      diverge(hand, lab);
      repair(hand, lab);
      hand.deselect();
      hand.act("H hold", "clock stop → ");
      hand.act("f write a file", "put --text hello /file2");
      screen.sees("… waiting");
      hand.select("─‖", "m", "u duplicate");
      hand.deselect();
      hand.act("H release", "clock run");
      screen.sees("✔ OK");
      screen.types("q");
    }
  }

  private static void awaitEqualLogs(Lab lab) {
    lab.runOrThrow("wait nodes.all(n, n.commitIndex == node(leader).lastIndex) within 60s");
  }

  private static void replaceLeader(Hand hand, Lab lab) throws IOException {
    lab.runOrThrow("wait underReplicated == 0 within 60s");
    awaitEqualLogs(lab);
    hand.select("★ node1 ━", "n", "Details: node1");
    hand.act("k kill", "kill node1");
    hand.screen.sees("node1 is dead");
    hand.select("● node3", "\033[D", "Details: node3");
    hand.act("t time out", "elect node3");
    hand.screen.sees("node3 leads; ");
    hand.select("✖ node1", "\033[C", "Details: node1");
    hand.act("s start", "start node1 → ");
    awaitEqualLogs(lab);
  }

  private static void diverge(Hand hand, Lab lab) throws IOException {
    hand.select("● node2", "\033[C", "Details: node2");
    if (hand.mouse) {
      int gap = hand.find(" ┏").get(0);
      hand.screen.types("\033[<0;%1$s;2M\033[<32;%1$s;9M".formatted(gap));
      hand.screen.sees("release the button to run: partition node1,node2 | node3");
      hand.screen.types("\033[<0;%s;9m".formatted(gap));
    } else {
      hand.act("x split after", "partition node1,node2 | node3");
    }
    hand.screen.sees("node3 leads, but reaches no majority");
    hand.select("★ node3 ━", "\033[C", "Details: node3");
    hand.act("d mkdir  o", "mkdir /dir1 --at node3");
    hand.screen.sees("in 1 of 3 logs");
    hand.select("t2┆", "e", "Details: entry");
    hand.act("y why not", "why not committed");
    await()
        .until(
            hand.screen::screen,
            text -> text.matches("(?s).*why not committed \\d+ → (?!refused)\\w.*"));
    hand.select("● node2", "n\033[D", "Details: node2");
    hand.act("t time out", "elect node2");
    hand.screen.sees("★ node2");
    hand.screen.sees("node3 is cut off");
    hand.screen.sees("≠ mkdir /dir1"); // its rival can be any entry of the new leader
    hand.deselect();
    hand.act("a heal all", "heal");
    await()
        .untilAsserted(
            () -> assertThat(hand.screen.screen()).containsPattern("≠ mkdir /dir1 .*╳t2╳"));
    awaitEqualLogs(lab);
  }

  private static void repair(Hand hand, Lab lab) throws IOException {
    hand.select("/file1 #0", "c", "Details: chunk 0");
    hand.act("x corrupt", "corrupt node1");
    hand.screen.sees("This destroys data");
    assertThat(lab.timeline().orElseThrow().available())
        .noneMatch(at -> at.event().hasBytesFlipped());
    hand.act("y yes", "corrupt node1");
    hand.screen.sees("flipped");
    hand.act("s scrub", "scrub now node1");
    lab.runOrThrow("wait underReplicated == 0 within 60s");
    await()
        .untilAsserted(() ->
            assertThat(
                    lab.timeline()
                        .orElseThrow()
                        .available()
                        .filter(at -> at.event().hasReplicaCorrupt())
                        .map(at -> EventSentence.of(at.event())))
                .anyMatch(text -> text.startsWith("node1's copy of chunk 0 of /file1")));
    hand.screen.sees("3 copies, repaired");
  }

  @Test
  void aHeldReplyShowsItsReason() throws IOException {
    try (Lab lab = new LocalLab(TestNodes.settings(folder));
        PromptDriver screen = new PromptDriver(lab, folder, new LabViews(lab, folder))) {
      lab.runOrThrow(
          "up raft --pace manual; kill node1; hold reply RequestVote; elect node2; wait held.size() == 1 within 30s; step");
      screen.types("watch\r");
      screen.sees("N next");
      Hand hand = new Hand(screen, true);
      hand.select("vote: yes", "m", "node3 votes for node2: it has given no other vote in term 2");
      hand.deselect();
      hand.act("N next", "step → node2 wins term 2");
      screen.types("q");
    }
  }
}
