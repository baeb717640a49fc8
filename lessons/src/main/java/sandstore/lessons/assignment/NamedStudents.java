// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.lessons.work.Student;

/**
 * Finds the students whom the path of a file names. Pure.
 *
 * <p>In a platform's download, only the platform's own field counts. In another path, the outermost
 * folder or file counts that has an id or a full name, alone or between {@code _}.
 */
final class NamedStudents {
  private static final Splitter WORDS = Splitter.on('_');
  private static final Splitter NAME_PARTS =
      Splitter.on(CharMatcher.anyOf(" ,_")).omitEmptyStrings();

  private final Roster roster;
  private final SetMultimap<String, Roster.Member> byId = LinkedHashMultimap.create();
  private final SetMultimap<String, Roster.Member> byName = LinkedHashMultimap.create();
  private final SetMultimap<String, Roster.Member> byParticipant = LinkedHashMultimap.create();

  NamedStudents(Roster roster) {
    this.roster = roster;
    for (Roster.Member member : roster.members()) {
      member.ids().forEach(id -> byId.put(id.id(), member));
      byName.put(inAnyOrder(member.name()), member);
      byParticipant.put(member.participant(), member);
    }
    var _ = byName.removeAll("");
  }

  /** "Adler, Anna" and "Anna Adler" are one name. */
  private static String inAnyOrder(String name) {
    return NAME_PARTS
        .splitToStream(Student.of(name).id())
        .sorted()
        .collect(Collectors.joining(" "));
  }

  /** Several if students have the same name, or the path names a group. */
  Set<Roster.Member> in(Upload upload) {
    if (upload.platform().isEmpty()) {
      return Splitter.on('/')
          .splitToStream(upload.name())
          .flatMap(part -> Stream.of(part, part.replaceFirst("\\.\\w{1,4}$", "")))
          .map(part -> among(WORDS.splitToList(part)))
          .filter(named -> !named.isEmpty())
          .findFirst()
          .orElse(Set.of());
    }
    return switch (upload.platform().get()) {
      case PlatformName.Canvas canvas -> withFirstId(Stream.of(canvas.user()));
      case PlatformName.Blackboard(String account, _) -> {
        List<String> words = WORDS.splitToList(account);
        yield withFirstId(
            IntStream.range(1, words.size())
                .mapToObj(from -> String.join("_", words.subList(from, words.size()))));
      }
      case PlatformName.Moodle(String fullName, String participant) ->
          byParticipant.containsKey(participant)
              ? byParticipant.get(participant)
              : byName.get(inAnyOrder(fullName));
    };
  }

  private Set<Roster.Member> withFirstId(Stream<String> ids) {
    return ids.flatMap(id -> roster.withId(Student.of(id)).stream())
        .limit(1)
        .collect(Collectors.toSet());
  }

  /** The longest run of words counts, so {@code li_wei} does not name {@code li}. */
  private Set<Roster.Member> among(List<String> words) {
    Set<Roster.Member> named = new LinkedHashSet<>();
    int covered = 0;
    for (int from = 0; from < words.size(); from++) {
      for (int to = words.size(); to > Math.max(from, covered); to--) {
        String run = String.join("_", words.subList(from, to));
        Set<Roster.Member> found =
            Sets.union(byId.get(Student.of(run).id()), byName.get(inAnyOrder(run)));
        named.addAll(found);
        covered = found.isEmpty() ? covered : to;
      }
    }
    return named;
  }
}
