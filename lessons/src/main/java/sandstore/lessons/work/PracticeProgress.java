// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.work;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import sandstore.lab.process.LabHome;
import sandstore.lab.text.TextFile;
import sandstore.wire.file.HomeFile;

/**
 * The ungraded work that a learner has finished. It is a text file in the home, with one name on
 * each line: an exercise ({@code read}), a stage of one ({@code raft/commit}), or a prediction that
 * was answered correctly in the review ({@code review/elections/split}).
 */
public record PracticeProgress(Path home) {
  private static final HomeFile FILE =
      new HomeFile(
          "practice.txt",
          HomeFile.NONE,
          "ack|read|retry|fencing|no-[a-z-]+|(raft|review|part)/\\S+");
  private static final int MAX_BYTES = 1 << 20;

  /** The names of the finished work; empty if there is no file yet. */
  public Set<String> finished() throws IOException {
    Set<String> names = new TreeSet<>();
    if (Files.exists(FILE.in(home))) {
      TextFile.read(FILE.in(home), MAX_BYTES).lines().stream()
          .filter(line -> !line.isBlank())
          .forEach(line -> names.add(line.strip().toLowerCase(Locale.ROOT)));
    }
    return names;
  }

  /** Saves that this work is finished. */
  public void finish(String name) throws IOException {
    Set<String> names = finished();
    if (names.add(name)) {
      LabHome.replace(FILE.in(home), (String.join("\n", names) + "\n").getBytes(UTF_8));
    }
  }
}
