// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import sandstore.lessons.work.Student;

/** The students of a class, and the rules that find one by an id. Pure. */
final class Roster {
  static final Roster NONE = of(List.of());

  /**
   * One student.
   *
   * @param id the first id of the row, as it is written there
   * @param ids each that the student may have given
   * @param participant her number in Moodle's grading worksheet; otherwise empty
   */
  record Member(String id, String name, Set<Student> ids, String participant) {
    static Member of(List<String> ids, String name) {
      return of(ids, name, "");
    }

    static Member of(List<String> ids, String name, String participant) {
      return new Member(
          Student.trim(ids.getFirst()),
          name,
          ids.stream().map(Student::trim).map(Student::of).collect(Collectors.toSet()),
          participant);
    }

    /** Such as {@code Anna Adler (4711)}. */
    String label() {
      return name.isEmpty() ? id : name + " (" + id + ")";
    }

    /** False if her row and her folder in Moodle are those of different assignments. */
    boolean fits(Upload upload) {
      return participant.isEmpty()
          || !(upload.platform().orElse(null) instanceof PlatformName.Moodle folder)
          || folder.participant().equals(participant);
    }
  }

  private final List<Member> members;
  private final boolean single;
  private final List<String> leftOut;
  private final Function<Member, Optional<? extends Temporal>> times;
  private final Map<String, Member> byId = new HashMap<>();
  private final SetMultimap<String, Member> byShortForm = HashMultimap.create();

  /**
   * Indexes a class.
   *
   * @param times when a student has handed in, with or without an offset
   */
  Roster(
      List<Member> members,
      boolean single,
      List<String> leftOut,
      Function<Member, Optional<? extends Temporal>> times) {
    this.members = List.copyOf(members);
    this.single = single;
    this.leftOut = List.copyOf(leftOut);
    this.times = times;
    for (Member member : members) {
      for (Student id : member.ids()) {
        byId.putIfAbsent(id.id(), member);
        byShortForm.put(shortForm(id.id()), member);
      }
    }
  }

  static Roster of(List<Member> members) {
    return new Roster(members, false, List.of(), _ -> Optional.empty());
  }

  /** The class of an autograder. Each id is one of its only student, or of her group. */
  static Roster ofOne(List<String> ids) {
    return new Roster(List.of(Member.of(ids, "")), true, List.of(), _ -> Optional.empty());
  }

  List<Member> members() {
    return members;
  }

  /** Whether one student has handed in all that is graded. Without a member, her id is unknown. */
  boolean single() {
    return single;
  }

  /** The rows that are no student, each with the reason. */
  List<String> leftOut() {
    return leftOut;
  }

  /** When the student has handed in her work, if the platform's list says so. */
  Optional<ZonedDateTime> timeOf(Member member, ZoneId zone) {
    return times
        .apply(member)
        .map(time ->
            time instanceof LocalDateTime local
                ? local.atZone(zone)
                : ZonedDateTime.from(time).withZoneSameInstant(zone));
  }

  /**
   * The student with this id. If there is none, two rules apply where exactly one student fits.
   *
   * <ul>
   *   <li>The part before {@code @} stands for its address. Two addresses stay different.
   *   <li>Digits that differ only in leading zeros are equal.
   * </ul>
   */
  Optional<Member> withId(Student given) {
    String id = Student.trim(given.id());
    if (byId.containsKey(id)) {
      return Optional.of(byId.get(id));
    }
    Set<Member> fitting = byShortForm.get(shortForm(id));
    return fitting.stream()
        .filter(_ -> fitting.size() == 1)
        .filter(one -> !id.contains("@") || one.equals(byId.get(localPart(id))))
        .findAny();
  }

  private static String localPart(String id) {
    return id.indexOf('@') > 0 ? id.substring(0, id.indexOf('@')) : id;
  }

  private static String shortForm(String id) {
    return localPart(id).replaceFirst("^0+(?=[0-9]+$)", "");
  }
}
