// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.shell.view.View;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.command.ReplayCommand;

/** No reply and no view of a leaderless cluster speaks of what it does not have. */
@Tag("slow")
final class LeaderlessScreensTest {
  private static final Pattern OF_OTHER_TOPOLOGIES =
      Pattern.compile(
          "(?i)\\b(leaders?|leads?|primary|terms?|t0|chunks?|entry|entries|commit(ted)?|majority|vot(e|er)s?|followers?)\\b");
  private static final List<String> LOOKS =
      List.of(
          "status",
          "why",
          "why /k",
          "why failed",
          "ring",
          "ring /k",
          "quorum",
          "events",
          "messages",
          "held",
          "clock",
          "metrics",
          "invariants",
          "nemesis list",
          "help");

  @TempDir Path folder;
  private final Set<String> foreign = new LinkedHashSet<>();
  private final StringBuilder all = new StringBuilder();

  private void show(Lab lab, String line) {
    List<String> text = new ArrayList<>();
    CommandResult result =
        lab.run(
            line,
            reply -> {
              if (reply instanceof Reply.Result shown) {
                text.addAll(shown.text());
              } else if (reply instanceof Reply.Note note) {
                text.add(note.text());
              }
            });
    assertThat(result.status()).as("%s: %s", line, result.message()).isNotEqualTo(2);
    text.addAll(List.of(result.message(), result.hint()));
    for (String shown : Lists.transform(text, Style::strip)) {
      all.append(shown).append('\n');
      if (OF_OTHER_TOPOLOGIES.matcher(shown).find()) {
        foreign.add(line + ": " + shown.strip());
      }
    }
  }

  @Test
  void eachScreenFitsTheTopologyThroughAllKindsOfFaults() {
    try (Lab lab = new LocalLab(TestNodes.withoutElections(folder))) {
      for (String change :
          List.of(
              "up leaderless --nodes 5; put --text a /k; put --text b /k --client bob; cat /k; stat /k; ls",
              "kill node1; put --text c /k; undo; wait healthy within 30s",
              "stop node2; wipe node2; start node2; restart node3; wait healthy within 30s",
              "partition node1,node2 | node3,node4,node5; quorum --sloppy on --r 1; put --text d /k",
              "heal; quorum --sloppy off --r 2; disk node1 full; skew node2 5s; slow node3 -> node4 20ms; rm /k",
              "heal; wait healthy within 30s; clock stop; put --text e /k &",
              "clock step; clock step; clock step",
              "clock run; kill node1,node2,node3,node4; cat /k")) {
        show(lab, change);
        LOOKS.forEach(look -> show(lab, look));
        for (View view : ViewCatalog.of(lab.view())) {
          show(lab, "describe " + view.name());
          show(lab, "watch " + view.name() + " --once --size 80x24");
          show(lab, "watch " + view.name() + " --once --size 140x44");
        }
      }
      assertThat(foreign).isEmpty();
      assertThat(all).contains("no quorum for", "2 siblings", "hint for", "1st replica");
      assertThat(lab.run("kill leader", _ -> {}).message()).contains("leaderless has no leader");
    }
  }

  @Test
  void aRecordingReplaysWithTheRingAndWithoutALeader() throws IOException {
    List<View> views;
    try (Lab lab = new LocalLab(TestNodes.withoutElections(folder))) {
      lab.runOrThrow("up leaderless --nodes 5 --virtual-nodes 1; put --text a /note --w 3");
      lab.runOrThrow("kill node1; cat /note");
      lab.runOrThrow("record run.rec");
      views = List.copyOf(ViewCatalog.of(lab.view()));
    }
    assertThat(replayed("ring"))
        .contains("1 point for each node", "■ /note")
        .contains("node5 1st replica", "node1 2nd replica", "node4 3rd replica");
    for (View view : views) {
      assertThat(replayed(view.name())).as(view.name()).doesNotContainPattern(OF_OTHER_TOPOLOGIES);
    }
  }

  /** The last frame of the recording, and its description. */
  private String replayed(String view) throws IOException {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(printed, true, UTF_8);
    ReplayCommand replay = new ReplayCommand(folder.resolve("run.rec"), view, "");
    replay.once(out, "120x36", false);
    replay.describe(out);
    return printed.toString(UTF_8);
  }
}
