// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import sandstore.RequiredTool;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.ownraft.contract.ProgramLanguage;

/**
 * A lab whose nodes can load the Raft exercise, with the programs of the tests in its working
 * folder.
 */
final class ExerciseLab implements AutoCloseable {
  final Lab lab;
  private final List<String> lines = new CopyOnWriteArrayList<>();

  /** The settings of {@link TestNodes} have only the store's classes. */
  ExerciseLab(Path folder, LabSettings like) throws Exception {
    copyProgram("mistakes.py", folder);
    List<String> flags = new ArrayList<>(like.nodeFlags());
    flags.add("-Xbootclasspath/a:" + System.getProperty("java.class.path"));
    lab = new LocalLab(like.withFolders(like.home(), folder).withNodeFlags(flags));
  }

  /** Skips the test if the program's interpreter is missing. */
  static void copyProgram(String name, Path folder) throws Exception {
    String interpreter = ProgramLanguage.ofFile(name).orElseThrow().command().split(" ", 2)[0];
    RequiredTool.check(
        new ProcessBuilder("sh", "-c", "command -v " + interpreter).start().waitFor() == 0,
        interpreter + " is not installed");
    Files.write(
        folder.resolve(name),
        Resources.toByteArray(Resources.getResource("raft-programs/" + name)));
  }

  /** Returns the text of the replies, with the message of a failure. */
  String run(int status, String line) {
    lines.clear();
    CommandResult result =
        lab.run(
            line,
            reply ->
                lines.addAll(
                    reply instanceof Reply.Result shown
                        ? shown.text()
                        : reply instanceof Reply.Note note ? List.of(note.text()) : List.of()));
    String text = output() + "\n" + result.message() + "\n" + result.hint();
    assertThat(result.status()).as("%s:%n%s", line, text).isEqualTo(status);
    return text;
  }

  /** Of the last line, so far. */
  String output() {
    return Style.strip(String.join("\n", lines));
  }

  @Override
  public void close() {
    lab.close();
  }
}
