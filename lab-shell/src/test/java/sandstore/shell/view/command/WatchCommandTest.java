package sandstore.shell.view.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.shell.reply.PlainSentences;

/** What {@code watch} prints where there is no view. */
class WatchCommandTest {
  @TempDir Path home;

  private Lab lab;

  @BeforeEach
  void open() {
    lab = new LocalLab(new LabSettings(home, Path.of("/no/java"), "", List.of(), home));
  }

  @AfterEach
  void close() {
    lab.close();
  }

  private Reply.Result answer(String line) {
    List<Reply> replies = new ArrayList<>();
    assertThat(lab.run(line, replies::add)).isEqualTo(CommandResult.OK);
    return (Reply.Result) replies.get(0);
  }

  private static int widest(List<String> lines) {
    return lines.stream().mapToInt(String::length).max().orElse(0);
  }

  @Test
  void aFrameIsAsWideAsTheTerminalUnlessItsSizeWasGiven() {
    Reply.Result usual = answer("watch --once");
    assertThat(widest(usual.text())).isBetween(80, 120);
    assertThat(widest(WatchCommand.fitted(usual, lab, 80))).isBetween(60, 79);
    Reply.Result sized = answer("watch --once --size 100x20");
    assertThat(WatchCommand.fitted(sized, lab, 80)).isEqualTo(sized.text()).hasSize(20);
  }

  @Test
  void whereAFrameHasNoRoomAndForScreenReadersThereAreSentences() {
    Reply.Result usual = answer("watch");
    assertThat(WatchCommand.fitted(usual, lab, 40))
        .isEqualTo(usual.fields().get(PlainSentences.FIELD))
        .containsExactly("No cluster is up; up raft starts three nodes.");
  }
}
