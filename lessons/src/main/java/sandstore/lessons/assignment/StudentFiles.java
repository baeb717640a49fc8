// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.lessons.work.Student;

/**
 * The files that concern one student. {@link Owners} fills the lists.
 *
 * @param ids those of the roster, and those that her work has
 * @param own her submissions for this assignment
 * @param doubts those that may be hers, each with the reason of the doubt
 * @param unusable what else she has handed in
 */
record StudentFiles(
    Roster.Member who,
    Set<Student> ids,
    List<Upload> own,
    Map<Upload, String> doubts,
    List<Upload> unusable,
    Set<String> remarks) {

  StudentFiles(Roster.Member who) {
    this(
        who,
        new HashSet<>(who.ids()),
        new ArrayList<>(),
        new LinkedHashMap<>(),
        new ArrayList<>(),
        new LinkedHashSet<>());
  }

  /** The submissions that must be graded for her row. */
  List<Upload> toGrade() {
    return Stream.concat(own.stream(), doubts.keySet().stream()).toList();
  }
}
