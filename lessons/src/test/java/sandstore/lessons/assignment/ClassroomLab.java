// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Joiner;
import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import com.google.common.io.MoreFiles;
import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import sandstore.RequiredTool;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lessons.Learner;
import sandstore.lessons.engine.driver.LessonSession;
import sandstore.lessons.engine.machine.Phase;
import sandstore.ownraft.puzzle.MissingRule;

/** One lab in which a teacher and her students take turns. */
final class ClassroomLab implements AutoCloseable {
  /** It needs no cluster. The right answers are b and 3. */
  static final String QUIZ =
      """
      ---
      format: 6
      id: quiz
      title: Quiz
      topology: none
      concepts: [quorum]
      sources: [Raft 5.1]
      ---
      ## Majorities

      ```ask id=three
      How many of three are a majority?
      a) One
      b) Two
      answer: b
      because: More than half.
      ```

      ```ask id=five
      And of five?
      answer: 3
      ```
      """;

  static final String WINNING_MOVES =
      "exercise start no-vote-limit --moves '%s'"
          .formatted(Joiner.on(", ").join(MissingRule.NO_VOTE_LIMIT.solution()));

  final Path folder;
  private final Lab lab;
  private final List<Reply> replies = new CopyOnWriteArrayList<>();

  ClassroomLab(Path folder) throws IOException {
    this.folder = folder;
    LabSettings settings = TestNodes.settings(folder);
    lab = new LocalLab(settings.withFolders(settings.home(), folder));
  }

  /** A correct Raft in Python. Skips the test if there is no Python. */
  static String correctRaft() throws IOException, InterruptedException {
    RequiredTool.check(
        new ProcessBuilder("sh", "-c", "command -v python3").start().waitFor() == 0,
        "python3 is not installed");
    return Resources.toString(Resources.getResource("raft-programs/raft.py"), UTF_8);
  }

  Path write(String name, String text) throws IOException {
    MoreFiles.createParentDirectories(folder.resolve(name));
    return Files.writeString(folder.resolve(name), text);
  }

  /** Returns the text of the replies, with the message and the hint of a failure. */
  String run(int status, String line) {
    replies.clear();
    CommandResult result = lab.run(line, replies::add);
    Learner reader = new Learner(lab);
    replies.forEach(reader::collect);
    String text = reader.output() + "\n" + result.message() + "\n" + result.hint();
    assertThat(result.status()).as("%s:%n%s", line, text).isEqualTo(status);
    return text;
  }

  /** The last result of this type in the replies to the last line. */
  <T extends Record> T result(Class<T> type) {
    return Iterables.getLast(
        Streams.stream(Iterables.filter(replies, Reply.Result.class))
            .flatMap(result -> result.as(type).stream())
            .toList());
  }

  /** Waits until the open task is done. */
  void awaitTask() {
    await()
        .until(() -> LessonSession.in(lab.workspaces().front()).state().phase() == Phase.TASK_DONE);
  }

  @Override
  public void close() {
    lab.close();
  }
}
