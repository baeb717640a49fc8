// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.TestNodes;
import sandstore.lab.CommandSource;
import sandstore.lab.Lab;
import sandstore.lab.LabSession;
import sandstore.lab.LocalLab;
import sandstore.lab.attach.AttachServer;
import sandstore.lab.attach.AttachedLab;
import sandstore.lab.glossary.Glossary;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;

/** What users of other shells type. The tests share one cluster, and each has its own folders. */
@Tag("slow")
class HabitsTest {
  @TempDir private static Path folder;
  private static Lab lab;

  @BeforeAll
  static void start() throws IOException {
    Files.createDirectories(folder.resolve("tree/sub/empty"));
    for (String name :
        List.of("a.txt", "b.txt", ".hidden.txt", "x[1].bin", "tree/a.txt", "tree/sub/ä b")) {
      Files.writeString(folder.resolve(name), name);
    }
    lab = new LocalLab(TestNodes.withoutElections(folder));
    ok("up raft");
  }

  @AfterAll
  static void stop() {
    lab.close();
  }

  @BeforeEach
  void goToTheRoot() {
    ok("cd");
  }

  private static String ok(String line) {
    return text(lab, line, 0);
  }

  private static String text(LabSession session, String line, int status) {
    List<String> lines = new CopyOnWriteArrayList<>();
    CommandResult result =
        session.run(
            line,
            reply -> {
              if (reply instanceof Reply.Result r) {
                lines.addAll(r.text());
              }
            });
    assertThat(result.status()).as("%s: %s", line, result).isEqualTo(status);
    return Style.strip(String.join("\n", lines) + "\n" + result.message() + "\n" + result.hint())
        .strip();
  }

  @Test
  void eachGuessWorksOrNamesALineThatDoes() throws IOException {
    List<String> guesses =
        Files.readAllLines(Path.of("src/test/resources/guesses.txt")).stream()
            .filter(line -> !line.startsWith("#"))
            .toList();
    assertThat(guesses).hasSizeGreaterThanOrEqualTo(50);
    for (String guess : guesses) {
      String[] parts = guess.split(" +=> ", 2);
      if (parts.length == 2) {
        assertThat(text(lab, parts[0], 2)).as(parts[0]).contains(parts[1]);
      }
      ok(parts[parts.length - 1]);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "crash node 9, kill node9",
    "frobnicate node 2, frobnicate node2",
    "start node 2, start node2",
    "resume node 2, resume node2",
    "wipe node 2, wipe node2",
    "disk node 1, disk node1",
    "cut node 2, cut node2",
    "status node 2, status node2",
    "sudo frobnicate, frobnicate",
    "systemctl restart etcd, restart etcd",
    "ls && frobnicate, ls; frobnicate"
  })
  void aLineThatWouldBeRefusedIsNotSuggested(String typed, String refused) {
    assertThat(lab.run(refused, reply -> {}).status()).isEqualTo(2);
    assertThat(lab.run(typed, reply -> {}).hint()).isNotEmpty().doesNotContain(refused);
  }

  @Test
  void eachCommandIsSuggestedOnlyWithArgumentsThatItTakes() {
    for (String command : lab.commands()) {
      for (String arguments : List.of("", " node 2", " --frobnicate", " /a /b /c")) {
        String hint = lab.run("sudo " + command + arguments, reply -> {}).hint();
        if (hint.contains("no sudo: ")) {
          assertThat(lab.findError(hint.replaceFirst(".*no sudo: ", ""))).as(hint).isEmpty();
        }
      }
    }
  }

  @Test
  void aReadOnlyTerminalIsNotAdvisedToAct() {
    CommandSource source = new CommandSource(folder, CommandSource.Access.READ_ONLY, reply -> {});
    assertThat(lab.runFrom(source, "kill -9 node2").hint())
        .isEqualTo("lab attach without --read-only allows all");
  }

  @Test
  void aHintForAnotherClusterFirstRemovesThisOne() {
    for (String line : List.of("unsafe fencing off", "scene fig8", "policy / --async")) {
      assertThat(text(lab, line, 2)).contains("delete this cluster", ": down; reset; up ");
    }
  }

  @Test
  void aFolderComesBackWhole() {
    assertThat(ok("put -r tree /whole")).startsWith("2 of 2 files -> /whole");
    ok("get -r /whole back");
    assertThat(folder.resolve("back/sub/ä b"))
        .usingCharset(StandardCharsets.UTF_8)
        .hasContent("tree/sub/ä b");
    assertThat(folder.resolve("back/sub/empty")).isEmptyDirectory();
    assertThat(ok("du /whole")).contains("13 B  /whole/sub  1 file", "23 B  /whole  2 files");
  }

  @Test
  void aBatchListsWhatFailedAndStoresTheRest() {
    ok("mkdir -p /partly/a.txt");
    assertThat(text(lab, "put *.txt /partly", 1)).contains("failed: /partly/a.txt", "1 of 2 files");
    assertThat(ok("cat /partly/b.txt")).isEqualTo("b.txt");
  }

  @Test
  void aBatchThatWouldOverwriteItselfChangesNothing() {
    ok("mkdir /twice");
    assertThat(text(lab, "put a.txt t*/a.txt /twice", 2)).contains("would both be /twice/a.txt");
    assertThat(ok("ls /twice")).isEqualTo("empty");
  }

  @Test
  void aNameThatLooksLikeAPatternKeepsItsMeaning() {
    assertThat(ok("put x[1].bin")).startsWith("/x[1].bin: 8 B");
  }

  @Test
  void theLabsHomeIsNotStored() {
    assertThat(ok("put -r home")).startsWith("0 of 0 files");
  }

  @Test
  void eachTerminalAndEachLessonHasItsOwnFolder() throws Exception {
    ok("mkdir -p /own/inner; cd own");
    new AttachServer(lab).open();
    try (AttachedLab other = AttachedLab.connect(lab.home(), folder)) {
      assertThat(text(other, "cd own/inner", 0)).isEqualTo("/own/inner");
      assertThat(text(other, "put --text x ../f", 0)).startsWith("/own/f:");
    }
    assertThat(ok("cat f")).isEqualTo("x");
    assertThat(lab.runConfined("cat own/f", folder, reply -> {})).isEqualTo(CommandResult.OK);
    assertThat(text(lab, "rm -r .", 2)).contains("does not remove");
  }

  @Test
  void aFilterIsKnownOrRefusedOrEmpty() {
    ok("wait leader != '' within 30s");
    assertThat(ok("events --node leader --limit 9999")).contains("won the election");
    assertThat(ok("events --node '' --limit 9999")).contains("won the election");
    assertThat(ok("messages --kind '' --node ''")).doesNotContain("no such message");
    assertThat(text(lab, "events --node node9", 2)).contains("there is no node9");
    assertThat(text(lab, "messages --node node9", 2)).contains("there is no node9");
    assertThat(text(lab, "messages --kind RequestVot", 2)).contains("did you mean RequestVote?");
  }

  @Test
  void helpFitsASmallTerminal() {
    for (String line : List.of("help", "help all")) {
      assertThat(ok(line).lines()).hasSizeLessThanOrEqualTo(21).allMatch(row -> row.length() < 80);
    }
  }

  @Test
  void aWordHasAnExampleFromThisCluster() {
    ok("wait leader != '' within 30s");
    assertThat(ok("help Quorum"))
        .contains("2 of the voters node1, node2 and node3 are a majority", "in a leaderless store");
    assertThat(ok("help log matching")).startsWith("AppendEntries: ");
    assertThat(ok("help ★")).contains("in watch overview", "leads in term");
    Glossary.TERMS.forEach(term -> assertThat(ok("help " + term.title())).contains(term.meaning()));
  }

  @Test
  void atATerminalAGuessRunsOnlyIfItReads() {
    ok("put --text hello /guessed");
    List<String> seen = new CopyOnWriteArrayList<>();
    CommandSource prompt =
        new CommandSource(folder, CommandSource.Access.FULL, reply -> seen.add(reply.toString()))
            .on(CommandSource.Surface.PROMPT);
    for (String guess :
        List.of("leader", "nodes", "read /guessed", "what is a quorum", "hdfs dfs -ls /")) {
      assertThat(lab.runFrom(prompt, guess).status()).as(guess).isZero();
      assertThat(text(lab, guess, 2)).as("in a script").isNotEmpty();
    }
    assertThat(String.join("\n", seen))
        .contains("here the command is: status", "here the command is: cat /guessed", "hello");
    for (String guess :
        List.of(
            "hdfs dfs -rm /guessed",
            "sudo rm /guessed",
            "vi /guessed",
            "hdfs dfs -get /guessed",
            "chmod 600 /guessed")) {
      assertThat(lab.runFrom(prompt, guess).status()).as(guess).isEqualTo(2);
    }
  }

  @Test
  void theWordsOfACardAreACommand() {
    assertThat(ok("cut node2 node3")).contains("node2 -> node3", "node3 -> node2");
    assertThat(ok("heal; cut the link between node2 and node3")).contains("node3 -> node2");
    ok("heal");
    assertThat(text(lab, "step", 2)).contains("clock stop");
  }
}
