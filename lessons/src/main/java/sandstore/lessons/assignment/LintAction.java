// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lessons.grade.LessonItem;
import sandstore.lessons.script.ScreenPart;

/** Checks an assignment, and prints all that the lab has understood. */
record LintAction(CommandContext context) {
  /**
   * {@code assignment lint}.
   *
   * @param items with their points
   * @param shares the tasks and questions of its lessons, puzzles and experiments
   * @param studentId which id the students should give; may be empty
   * @param due with its time zone; empty if there is no due date
   * @param latePenalty in points
   * @param attempts best, last or first
   * @param notes the lines that resemble a setting, and are only text
   */
  @ResultKind("assignment-items")
  record Listing(
      String assignment,
      Map<String, Double> items,
      double points,
      double passMark,
      boolean defaultPassMark,
      List<ListedShare> shares,
      String studentId,
      String due,
      double latePenalty,
      boolean penaltyPerDay,
      String attempts,
      List<String> notes) {}

  /**
   * A task, a question or the run of an experiment.
   *
   * @param worth in points
   * @param answer the kind of a question, and its right answer or its rule; else empty
   */
  record ListedShare(String item, String name, double worth, String answer) {}

  void lint(String file) throws IOException {
    AssignmentReader.Reading reading = AssignmentFiles.read(context, file);
    reading.findings().requireNoneUnclear();
    Assignment assignment = reading.assignment();
    Map<String, Double> items = new LinkedHashMap<>();
    assignment.entries().forEach(entry -> items.put(entry.item().title(), entry.points()));
    Optional<DueDate> deadline = assignment.deadline();
    var listing =
        new Listing(
            assignment.title(),
            items,
            assignment.points(),
            assignment.passMark(),
            !reading.hasPassMark(),
            assignment.entries().stream().flatMap(LintAction::shares).toList(),
            assignment.idRule(),
            deadline.map(date -> DueDate.text(date.due())).orElse(""),
            deadline.map(DueDate::penalty).orElse(0.0),
            deadline.map(DueDate::perDay).orElse(false),
            assignment.attempts().toString(),
            reading.findings().notes());
    List<String> text = text(listing);
    String typed = Style.sanitize(CommandLineParser.quoted(file));
    boolean alone = assignment.ownLessons().isEmpty() && assignment.ownExperiments().isEmpty();
    text.add(
        alone || file.endsWith(".zip")
            ? "the students type: " + Style.NODE.of("assignment start " + typed + " --student ID")
            : "it needs your own files, so hand out what this writes: "
                + Style.NODE.of("assignment pack " + typed + " handout.zip"));
    context.result(listing, text);
  }

  private static Stream<ListedShare> shares(Assignment.Entry entry) {
    List<Map.Entry<String, String>> answers = new ArrayList<>();
    if (entry.item() instanceof ExperimentItem item) {
      answers.add(Map.entry(ExperimentItem.THE_RUN, ""));
      item.graded().forEach(question -> answers.add(answer(question.asked(), question.rule())));
    } else if (entry.item() instanceof LessonItem item) {
      for (ScreenPart part : item.gradedParts()) {
        if (part instanceof ScreenPart.Question question) {
          answers.add(answer(question, question.rightAnswer(Optional.empty())));
        } else if (part instanceof ScreenPart.Task task) {
          answers.add(Map.entry("task " + task.id(), ""));
        }
      }
    }
    double worth = Points.round(entry.points() / Math.max(1, answers.size()));
    return answers.stream()
        .map(one -> new ListedShare(entry.item().title(), one.getKey(), worth, one.getValue()));
  }

  private static Map.Entry<String, String> answer(ScreenPart.Question question, String right) {
    return Map.entry(
        "question " + question.id(),
        switch (question.kind()) {
          case CHOICE -> "a choice: " + (right.isEmpty() ? "the student's run decides" : right);
          case NUMBER -> "a number: " + right;
          case SENTENCE -> "a sentence: you grade it";
        });
  }

  private static List<String> text(Listing listing) {
    List<String> text = new ArrayList<>(List.of(Style.STRONG.of(listing.assignment())));
    listing
        .items()
        .forEach((item, points) -> {
          text.add(TextTable.row("%7s  %s", Points.text(points), item));
          listing.shares().stream()
              .filter(share -> share.item().equals(item))
              .forEach(share ->
                  text.add(
                      TextTable.row(
                          "%14s  %s%s",
                          Points.text(share.worth()),
                          share.name(),
                          share.answer().isEmpty() ? "" : ", " + Style.sanitize(share.answer()))));
        });
    text.add(
        TextTable.row(
            "%7s  in all; %s to pass%s",
            Points.text(listing.points()),
            Points.text(listing.passMark()),
            listing.defaultPassMark() ? " (the default: the file sets no pass mark)" : ""));
    text.add("student id: " + (listing.studentId().isEmpty() ? "any" : listing.studentId()));
    text.add("due: " + (listing.due().isEmpty() ? "no date" : listing.due()));
    text.add(
        "late penalty: "
            + (listing.latePenalty() == 0
                ? "none"
                : Points.text(listing.latePenalty())
                    + (listing.penaltyPerDay()
                        ? " points for each day that has begun"
                        : " points, once")));
    text.add("attempts: the " + listing.attempts() + " one counts");
    text.addAll(listing.notes());
    return text;
  }
}
