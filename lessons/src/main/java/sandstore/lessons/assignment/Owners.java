// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.lessons.grade.Submission;
import sandstore.lessons.work.Student;
import sandstore.wire.text.English;

/**
 * Sorts the files of a class by student. Pure.
 *
 * <ul>
 *   <li>The id inside a submission says whose it is.
 *   <li>A path that names another student of the roster raises a doubt, and so does the title of
 *       another assignment. Such a file counts for no student until the teacher decides, so it
 *       cannot displace a student's own file.
 *   <li>A file that is no submission belongs to the student whom its path names.
 * </ul>
 */
final class Owners {
  private final Assignment assignment;
  private final Roster roster;
  private final DecisionFile decisions;
  private final NamedStudents names;
  private final Map<Roster.Member, StudentFiles> students = new LinkedHashMap<>();

  /** The rows of files whose student is not known, in a class without a roster. */
  private final Map<String, StudentFiles> nameless = new LinkedHashMap<>();

  private final Map<String, Roster.Member> byAccount = new HashMap<>();
  private final Map<List<String>, ReviewEntry> entries = new LinkedHashMap<>();
  private final List<String> leftOut = new ArrayList<>();

  Owners(Assignment assignment, Roster roster, DecisionFile decisions, List<Upload> uploads) {
    this.assignment = assignment;
    this.roster = roster;
    this.decisions = decisions;
    names = new NamedStudents(roster);
    roster.members().forEach(member -> students.put(member, new StudentFiles(member)));
    uploads.stream().filter(upload -> upload.student().isKnown()).forEach(this::addSubmission);
    NamedStudents known = new NamedStudents(Roster.of(List.copyOf(students.keySet())));
    for (Upload upload : uploads) {
      if (!upload.student().isKnown()) {
        addOther(
            upload.submission().isEmpty()
                ? upload
                : upload.refused("has no student id: assignment start sets it, before the work"),
            known);
      }
    }
  }

  /** Each student once. */
  List<StudentFiles> students() {
    return Stream.concat(students.values().stream(), nameless.values().stream()).toList();
  }

  /** What the teacher can decide about files, ids and titles. */
  List<ReviewEntry> entries() {
    return List.copyOf(entries.values());
  }

  /** The files that count for no student, each with the reason. */
  List<String> leftOut() {
    return List.copyOf(leftOut);
  }

  private StudentFiles filesOf(Roster.Member member) {
    return students.computeIfAbsent(member, StudentFiles::new);
  }

  private Optional<String> decided(Decision.Kind kind, String subject) {
    return decisions.about(kind, List.of(subject)).map(Decision::value);
  }

  private boolean isListed(Roster.Member member) {
    return roster.withId(Student.of(member.id())).isPresent();
  }

  /** The student of the roster with this id, or else one who has only this id. */
  private Roster.Member withId(String id) {
    return roster.withId(Student.of(id)).orElseGet(() -> Roster.Member.of(List.of(id), ""));
  }

  private void addSubmission(Upload upload) {
    String id = upload.student().id();
    Set<Roster.Member> named = roster.single() ? Set.copyOf(roster.members()) : names.in(upload);
    Optional<String> mapped = decided(Decision.Kind.ID, id);
    Optional<String> given = decided(Decision.Kind.FILE, upload.key(named));
    Roster.Member owner =
        withId(given.or(() -> mapped).filter(to -> !to.equals(Decision.NONE)).orElse(id));
    boolean unlisted = !roster.members().isEmpty() && !isListed(owner);
    boolean foreign = !named.isEmpty() && !named.contains(owner);
    Set<Roster.Member> concerned =
        unlisted && foreign
            ? named
            : Sets.union(ImmutableSet.of(owner), foreign ? named : Set.of());
    if (mapped.isPresent() || (unlisted && given.isEmpty())) {
      String proposal = foreign && named.size() == 1 ? named.iterator().next().id() : id;
      add(Decision.Kind.ID, id, concerned, "the id " + id, where(upload, named), proposal, true);
    }
    boolean doubted = foreign && given.isEmpty() && !(unlisted && mapped.isPresent());
    add(
        Decision.Kind.FILE,
        upload.key(named),
        concerned,
        upload.name(),
        "has the id " + id + (foreign ? ", and its path names " + labels(named) : ""),
        owner.id(),
        (doubted && !unlisted) || given.isPresent());
    if (given.or(() -> mapped).filter(Decision.NONE::equals).isPresent()) {
      leftOut.add(upload.name() + ": your decision");
    } else if (doubted && roster.single()) {
      Roster.Member only = roster.members().getFirst();
      filesOf(only)
          .unusable()
          .add(upload.refused("is the work of " + id + ", not of " + only.id()));
    } else if (doubted) {
      String doubt =
          "%s has the id %s%s, but its path names %s"
              .formatted(
                  upload.name(), id, unlisted ? ", which is not on the roster" : "", labels(named));
      concerned.forEach(student -> filesOf(student).doubts().put(upload, doubt));
    } else {
      addOwn(upload, filesOf(owner), given.isPresent() || mapped.isPresent(), unlisted);
    }
  }

  private static String where(Upload upload, Set<Roster.Member> named) {
    return "is not on the roster. It is in "
        + upload.name()
        + (named.isEmpty() ? "" : ", whose path names " + labels(named));
  }

  private static String labels(Set<Roster.Member> members) {
    return English.or(members.stream().map(Roster.Member::label).toList());
  }

  private void addOwn(Upload upload, StudentFiles files, boolean decided, boolean unlisted) {
    Student id = upload.student();
    upload.platform().ifPresent(name -> byAccount.putIfAbsent(name.account(), files.who()));
    if (unlisted) {
      files.remarks().add("this id is not on the roster");
    } else if (!files.who().ids().contains(id) && !roster.single()) {
      files
          .remarks()
          .add("the work has the id " + id.id() + (decided ? ", and counts by your decision" : ""));
    }
    if (!decided) {
      files.ids().add(id);
    }
    Submission.Cover cover = upload.submission().orElseThrow().cover();
    if (assignment.isNamedBy(cover)) {
      files.own().add(upload);
      return;
    }
    String title = cover.assignment().isEmpty() ? English.and(cover.items()) : cover.assignment();
    String other = "is for the assignment \"" + title + "\"";
    add(
        Decision.Kind.TITLE,
        title,
        Set.of(files.who()),
        "\"" + title + "\", with " + English.and(cover.items()),
        upload.name(),
        "",
        true);
    switch (decided(Decision.Kind.TITLE, title).orElse("")) {
      case Decision.YES -> files.own().add(upload);
      case Decision.NO -> files.unusable().add(upload.refused(other));
      default -> files.doubts().put(upload, upload.name() + " " + other);
    }
  }

  private void add(
      Decision.Kind kind,
      String subject,
      Set<Roster.Member> concerned,
      String about,
      String evidence,
      String proposal,
      boolean open) {
    entries.merge(
        List.of(kind.toString(), subject),
        ReviewEntry.ofOwner(kind, subject, concerned, about, List.of(evidence), proposal, open),
        ReviewEntry::and);
  }

  /** Adds a file that is no submission, such as a receipt, a PDF or a damaged zip file. */
  private void addOther(Upload upload, NamedStudents known) {
    Set<Roster.Member> named = roster.single() ? Set.copyOf(roster.members()) : known.in(upload);
    Optional<String> account = upload.platform().map(PlatformName::account);
    Optional<Roster.Member> owner =
        named.size() == 1 ? named.stream().findAny() : account.map(byAccount::get);
    if (owner.isPresent()) {
      filesOf(owner.get()).unusable().add(upload);
    } else if (roster.members().isEmpty()) {
      nameless
          .computeIfAbsent(
              account.orElse(upload.name()),
              _ -> new StudentFiles(Roster.Member.of(List.of(""), "")))
          .unusable()
          .add(upload);
    } else {
      leftOut.add(
          upload.name() + ": it " + upload.handIn().problem() + "; its path names no one student");
    }
  }
}
