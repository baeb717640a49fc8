// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.collect.Streams;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import sandstore.lessons.grade.HandIn;
import sandstore.lessons.grade.Submission;
import sandstore.lessons.work.Student;

/**
 * A file among those of a class.
 *
 * @param name the part of its path that tells it from the others
 */
record Upload(HandIn handIn, String name, Optional<PlatformName> platform) {
  static List<Upload> of(List<HandIn> found) {
    return Streams.zip(
            found.stream(),
            HandIn.names(found).stream(),
            (one, name) -> new Upload(one, name, PlatformName.in(one.place())))
        .toList();
  }

  Optional<Submission> submission() {
    return handIn.submission();
  }

  /** The id inside. */
  Student student() {
    return submission().map(Submission::student).orElse(Student.NONE);
  }

  /**
   * Identifies the file in a decision. Unlike the name, it does not depend on the other files.
   *
   * @param named the students whom its path names. They tell a copy from its original
   */
  String key(Set<Roster.Member> named) {
    return Decision.keyOf(
        List.of(
            student().id(),
            submission().flatMap(one -> one.cover().time()).map(Instant::toString).orElse(""),
            platform.map(PlatformName::account).orElse(""),
            named.stream().map(Roster.Member::id).sorted().collect(Collectors.joining(" ")),
            handIn.place().getLast()));
  }

  /** The same file, which must not be graded for this reason. */
  Upload refused(String why) {
    return new Upload(handIn.refused(why), name, platform);
  }
}
