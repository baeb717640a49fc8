// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import sandstore.lab.reply.Style;

/**
 * A file or folder that a learner has handed in.
 *
 * @param place its path through folders and zip files, without file extensions
 * @param problem why there is no submission; it continues a sentence that begins with "it"
 * @param stray whether it is only a file among the submissions, which may belong to no learner
 */
public record HandIn(
    List<String> place, Optional<Submission> submission, String problem, boolean stray) {
  static HandIn of(List<String> place, Submission submission) {
    return new HandIn(place, Optional.of(submission), "", false);
  }

  /** The same file, which must not be graded for this reason. */
  public HandIn refused(String why) {
    return unreadable(place, why);
  }

  static HandIn unreadable(List<String> place, String why) {
    return new HandIn(place, Optional.empty(), Style.sanitize(why), false);
  }

  /** The name of each in its path; all differ. */
  public static List<String> names(List<HandIn> all) {
    Set<List<String>> places = new LinkedHashSet<>();
    for (HandIn one : all) { // anna.zip and anna.ZIP have one place
      List<String> free = new ArrayList<>(one.place);
      for (int n = 2; !places.add(List.copyOf(free)); n++) {
        free.set(free.size() - 1, one.place.getLast() + " (" + n + ")");
      }
    }
    return LearnerNames.of(places).values().stream().map(Style::sanitize).toList();
  }
}
