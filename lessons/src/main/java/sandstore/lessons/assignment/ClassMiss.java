// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.base.Ascii;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.reply.Markup;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lessons.assignment.GradedClass.GradedStudent;
import sandstore.lessons.assignment.ItemGrade.ShareGrade;
import sandstore.lessons.grade.Item;
import sandstore.lessons.grade.ItemResult;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.grade.MissTally;
import sandstore.lessons.ownraft.RaftItem;
import sandstore.lessons.page.MarkdownText;

/**
 * An item or a question in which students have lost points: what a teacher may teach again.
 *
 * @param share the question's name; empty for a whole item
 * @param question its text and its choices; empty for a whole item
 * @param graded the students with a submission whose result here is known. For a question, only
 *     those who have answered or skipped it
 * @param missed those of them who have lost points
 * @param most the most frequent wrong answer; for an item, the most frequently lost task or
 *     question, the stage at which most stop, or the reason. May be empty
 * @param mostCount the students with that mistake
 */
record ClassMiss(
    String item,
    String share,
    String question,
    int graded,
    int missed,
    String most,
    int mostCount) {
  private static final int ON_SCREEN = 3;

  private record Subject(Item item, String share) {}

  /** Counts a class with the teacher's decisions, the worst first. */
  static List<ClassMiss> in(List<Item> items, List<GradedStudent> students) {
    MissTally<Subject> tally = new MissTally<>();
    Map<Subject, String> questions = new HashMap<>();
    for (int i = 0; i < items.size(); i++) {
      for (GradedStudent student : students) {
        if (student.upload().isPresent()) {
          ItemGrade grade = student.grade().items().get(i);
          countItem(tally, items.get(i), grade);
          countQuestions(tally, questions, items.get(i), grade, student.results().get(i));
        }
      }
    }
    AnswerText answers = new AnswerText(items);
    return tally.worstFirst().stream()
        .map(miss -> of(miss, questions.getOrDefault(miss.subject(), ""), answers))
        .toList();
  }

  private static ClassMiss of(MissTally.Miss<Subject> miss, String question, AnswerText answers) {
    Subject subject = miss.subject();
    return new ClassMiss(
        subject.item().title(),
        subject.share(),
        MarkdownText.plain(question.replaceAll("\\s*\n\\s*", " ")),
        miss.graded(),
        miss.missed(),
        subject.share().isEmpty() || miss.mostCount() == 0
            ? miss.most()
            : MarkdownText.plain(answers.of(subject.item().title(), subject.share(), miss.most())),
        miss.mostCount());
  }

  private static void countItem(MissTally<Subject> tally, Item item, ItemGrade grade) {
    boolean staged = item instanceof RaftItem;
    if (grade.hasLoss()) {
      tally.wrong(
          new Subject(item, ""),
          grade.shares().stream()
              .filter(ShareGrade::hasLoss)
              .limit(staged ? 1 : Long.MAX_VALUE)
              .map(share ->
                  grade.shares().size() == 1
                      ? share.reason()
                      : (staged ? "stops at stage " : "") + share.name())
              .toList());
    } else if (grade.unknown() == 0) {
      tally.right(new Subject(item, ""));
    }
  }

  private static void countQuestions(
      MissTally<Subject> tally,
      Map<Subject, String> questions,
      Item item,
      ItemGrade grade,
      ItemResult result) {
    for (int i = 0; i < grade.shares().size(); i++) {
      ShareGrade share = grade.shares().get(i);
      ItemResult.Answer answer = share.answer();
      boolean reached = share.decided() || result.shares().get(i).outcome() != Outcome.OWED;
      if (answer == null || !reached) {
        continue;
      }
      Subject subject = new Subject(item, share.name());
      questions.putIfAbsent(subject, answer.question());
      if (share.hasLoss() && grade.hasLoss()) {
        tally.wrong(subject, answer.said().isEmpty() ? List.of() : List.of(answer.said()));
      } else if (share.unknown() == 0 || grade.points() == grade.of()) {
        tally.right(subject);
      }
    }
  }

  /** The worst items and the worst questions, for the terminal. */
  static List<String> lines(List<ClassMiss> all, int columns) {
    List<ClassMiss> worst =
        Stream.concat(
                all.stream().filter(miss -> miss.share.isEmpty()).limit(ON_SCREEN),
                all.stream().filter(miss -> !miss.share.isEmpty()).limit(ON_SCREEN))
            .sorted(Comparator.comparingInt(all::indexOf))
            .toList();
    int width = worst.stream().mapToInt(miss -> miss.count().length()).max().orElse(0);
    List<String> lines = new ArrayList<>();
    for (ClassMiss miss : worst) {
      String line = "  %s  %s".formatted(TextTable.pad(miss.count(), width), miss.name());
      int room = Math.max(40, columns - line.length() - 3);
      lines.add(line + Style.DIM.of("  " + Ascii.truncate(miss.mistake(), room, "\u2026")));
    }
    if (!worst.isEmpty()) {
      String more = " (%s more in --report FILE.md)".formatted(all.size() - worst.size());
      lines.addFirst(
          Style.STRONG.of("missed most") + (all.size() > worst.size() ? Style.DIM.of(more) : ""));
    }
    return lines;
  }

  /** All of them as a section of a report; empty if there is none. */
  static String markdown(List<ClassMiss> all) {
    return all.stream()
        .map(miss ->
            Stream.of(miss.question, miss.mistake())
                .filter(text -> !text.isEmpty())
                .map(text -> "  - " + Markup.markdown(text) + "\n")
                .collect(
                    Collectors.joining(
                        "",
                        "- **%s** in %s\n".formatted(miss.count(), Markup.markdown(miss.name())),
                        "")))
        .collect(Collectors.joining("", all.isEmpty() ? "" : "\n## Missed most\n\n", ""));
  }

  private String count() {
    return missed + " of " + graded;
  }

  private String name() {
    return share.isEmpty() ? item : item + ", " + share;
  }

  private String mistake() {
    return most.isEmpty()
        ? share.isEmpty() ? "" : "no answer"
        : mostCount == 1
            ? "for example: " + most
            : "most often (%s students): %s".formatted(mostCount, most);
  }
}
