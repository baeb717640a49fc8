// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.work;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sandstore.lab.process.EditableFile;
import sandstore.lab.process.LabHome;
import sandstore.wire.file.HomeFile;

/**
 * The ungraded work that a learner has finished. It is a text file in the home, with one name on
 * each line: an exercise ({@code read}), a stage of one ({@code raft/commit}), or a prediction that
 * was answered correctly in the review ({@code review/elections/split}).
 */
public record PracticeProgress(Path home) {
  private static final EditableFile FILE =
      new EditableFile(new HomeFile("practice.txt"), PracticeProgress::areNames, LabHome::replace);
  private static final Pattern NAME =
      Pattern.compile("ack|read|retry|fencing|no-[a-z-]+|(raft|review|part)/\\S+");

  /** The names of the finished work; empty if there is no file yet. */
  public Set<String> finished() throws IOException {
    return namesIn(FILE.read(home));
  }

  private static Set<String> namesIn(List<String> lines) {
    return lines.stream()
        .filter(line -> !line.isBlank())
        .map(line -> line.strip().toLowerCase(Locale.ROOT))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** One name is no proof: a user's notes can have the line {@code read}. */
  private static boolean areNames(List<String> lines) {
    Set<String> names = namesIn(lines);
    return 2 * names.stream().filter(NAME.asMatchPredicate()).count() > names.size();
  }

  /** Saves that this work is finished. */
  public void finish(String name) throws IOException {
    Set<String> names = finished();
    if (names.add(name)) {
      FILE.write(home, List.copyOf(names));
    }
  }
}
