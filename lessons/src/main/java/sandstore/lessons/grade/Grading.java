package sandstore.lessons.grade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import sandstore.lab.reply.Style;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.work.ScreenPass;
import sandstore.lessons.work.UngradableException;

/** Grades submissions by a set of lessons. */
public record Grading(List<Lesson> lessons) {
  /**
   * Grades all submissions in these files and folders.
   *
   * @param onFile called after each file, with the number of files so far
   * @throws IOException if one of the files is missing
   * @throws InterruptedException if interrupted; checked before each file
   */
  public ClassReport all(List<Path> files, IntConsumer onFile)
      throws IOException, InterruptedException {
    Map<List<String>, GradedSubmission> all = new LinkedHashMap<>();
    SubmissionFinder finder = new SubmissionFinder(this::grade, all);
    int searched = 0;
    for (Path file : files) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      finder.search(file);
      onFile.accept(++searched);
    }
    Map<List<String>, String> names = LearnerNames.of(all.keySet());
    return new ClassReport(
        lessons,
        all.entrySet().stream()
            .map(e -> e.getValue().by(Style.sanitize(names.getOrDefault(e.getKey(), ""))))
            .toList());
  }

  /** Grades one submission. Files that cannot be read become remarks. */
  private GradedSubmission grade(Submission submission) throws IOException {
    List<String> remarks = new ArrayList<>();
    Map<String, ScreenOutcome> outcomes = new TreeMap<>();
    for (String place : submission.places()) {
      try {
        ScreenOutcome outcome = grade(submission.pass(place));
        outcomes.putIfAbsent(place(outcome), outcome);
      } catch (UngradableException e) {
        remarks.add(place + " was not graded: it " + Style.sanitize(e.reason()));
      } catch (IllegalArgumentException e) {
        remarks.add(place + " was not graded: it was not written by a lab");
      }
    }
    outcomes.values().stream().flatMap(o -> remark(o).stream()).forEach(remarks::add);
    return new GradedSubmission("", List.copyOf(outcomes.values()), submission.hints(), remarks);
  }

  private static String place(ScreenOutcome outcome) {
    return String.format(Locale.ROOT, "%s %02d", outcome.lesson(), outcome.screen());
  }

  private static Optional<String> remark(ScreenOutcome outcome) {
    String where = outcome.lesson() + ", screen " + outcome.screen() + ": ";
    if (outcome.completed() != outcome.claimed()) {
      return Optional.of(
          "%sclaims %s tasks and answers, and its events show %s"
              .formatted(where, outcome.claimed(), outcome.completed()));
    }
    return outcome.broken().isEmpty()
        ? Optional.empty()
        : Optional.of(where + String.join(", ", outcome.broken()) + " must never be true, and was");
  }

  private ScreenOutcome grade(ScreenPass pass) throws UngradableException {
    String id = pass.lesson();
    Optional<Lesson> lesson = lessons.stream().filter(l -> l.id().equals(id)).findFirst();
    if (lesson.isEmpty()) {
      throw new UngradableException("needs the lesson " + id + "; name its folder with --lessons");
    }
    if (!lesson.get().accepts(pass.edition())) {
      throw new UngradableException(
          "is of another edition of " + id + "; name the learner's edition with --lessons");
    }
    return EventReplay.evaluate(
        lesson.get().withSeed(lesson.get().seedOf(pass.edition()).orElseThrow()), pass);
  }
}
