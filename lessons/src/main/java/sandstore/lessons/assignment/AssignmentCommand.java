// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.command.LessonOutput;

/** It runs students' programs, so neither a lesson nor a network interface can use it. */
@AutoService(LabCommand.class)
@Rights
@Command(
    name = "assignment",
    headerHeading = "Lessons",
    description =
        "Homework with points: a teacher sets it, a student hands it in, the lab grades it.",
    footer = {
      "For students:",
      "  start FILE       begins an assignment; the first time, add --student with your id",
      "  status           shows your points so far, and what is still owed",
      "  open [ITEM]      begins or continues an item; without one, the first that is owed",
      "  answer ID TEXT   answers a question about an experiment",
      "  check            tests your programs as the teacher's lab will",
      "  submit [ZIP]     writes the one file that you hand in, and lists what is in it",
      "",
      "For teachers:",
      "  new NAME         writes an example, or a copy of raft, placement or quorums",
      "  lint FILE        checks the file, and lists all that the lab has understood",
      "  pack FILE ZIP    packs it with your own lessons and experiments, without solutions",
      "  grade FILE WORK  grades a submission, or the folder or zip file of a class. The status is 0",
      "                   if all reach the pass mark, 1 if one does not, and 3 if you must decide",
      "  review [WHAT]    numbers what waits for you after grade; or all of a student, item or question",
      "  decide N VALUE [COMMENT]  gives points to entries of the review, or says whose a file is",
      "  autograder FILE OUT  writes the zip file for Gradescope, or a folder for Classroom 50",
      "A graded program is confined to its own folders. The lab says if this system cannot do that.",
      "",
      "  assignment new week1",
      "  assignment lint week1.md",
      "  assignment start week1.md --student anna@example.org",
      "  assignment; assignment open",
      "  assignment submit",
      "  assignment grade week1.md downloads --roster class.csv --report grades.csv --run-programs",
      "  assignment review; assignment decide 1 2.5 \"Name the copies too.\"",
      "  assignment autograder week1.md autograder.zip",
      "",
      "Related words: gradescope, classroom, roster, points, marks, grading."
    })
public final class AssignmentCommand implements ImmediateCommand {
  /** What each action takes: an example, the fewest and the most words, and its options. */
  private enum Action {
    STATUS("", 0, 0, ""),
    START("week1.md --student ID", 1, 1, "--student"),
    OPEN("2", 0, Integer.MAX_VALUE, "--run-programs"),
    ANSWER("QUESTION 42", 0, Integer.MAX_VALUE, ""),
    CHECK("", 0, 0, "--run-programs --allow"),
    SUBMIT("week1.zip", 0, 1, "--force"),
    NEW("week1", 1, 1, "--force"),
    LINT("week1.md", 1, 1, ""),
    PACK("week1.md week1.zip", 2, 2, "--force"),
    GRADE(
        "week1.md downloads",
        2,
        Integer.MAX_VALUE,
        "--student --roster --id-column --return --report --feedback --decisions --for --pass-mark --run-programs --allow --time-limit --again --reveal --force"),
    REVIEW("why", 0, Integer.MAX_VALUE, ""),
    DECIDE("1 2.5 \"a comment\"", 2, Integer.MAX_VALUE, ""),
    AUTOGRADER("week1.md autograder.zip", 2, 2, "--for --java --lab-url --reveal --force");

    private final String example;
    private final int fewest;
    private final int most;
    private final String options;

    Action(String example, int fewest, int most, String options) {
      this.example = example;
      this.fewest = fewest;
      this.most = most;
      this.options = options;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** For completion. */
  static final class Actions implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Stream.of(Action.values()).map(String::valueOf).iterator();
    }
  }

  /** For completion. */
  static final class Shipped implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return AssignmentFiles.SHIPPED.iterator();
    }
  }

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ACTION",
      completionCandidates = Actions.class,
      description = "status (the default), start, open, submit ..; see below")
  private String action = "status";

  @Parameters(
      index = "1..*",
      paramLabel = "LOCAL",
      completionCandidates = Shipped.class,
      description = "the assignment's file, and what else the action takes")
  private List<String> words = List.of();

  @Option(
      names = "--student",
      paramLabel = "ID",
      description = "start: your id; grade: only work with this id counts, or with one of several")
  private List<String> students = List.of();

  @Option(
      names = "--force",
      description = "replace an unrelated file with the one that the action writes")
  private boolean force;

  @Mixin private GradingOptions grading = new GradingOptions();

  @Override
  public boolean allowsDashArguments() {
    return true; // an answer can be negative
  }

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    StudentActions student = new StudentActions(context.agreeingIf(grading.runPrograms));
    AssigningActions teacher = new AssigningActions(context, force);
    Optional<String> first = words.stream().findFirst();
    switch (checkedAction(context.typed())) {
      case STATUS -> student.status();
      case START -> student.start(words.getFirst(), students.stream().findFirst());
      case OPEN -> student.open(first.map(_ -> String.join(" ", words)));
      case ANSWER -> student.answer(words);
      case CHECK -> student.check(grading.allowances);
      case SUBMIT -> student.submit(first, force);
      case NEW -> teacher.create(words.getFirst());
      case LINT -> new LintAction(context).lint(words.getFirst());
      case PACK -> teacher.pack(words.getFirst(), words.getLast());
      case GRADE ->
          new GradeAction(new LessonOutput(context, force), grading, students)
              .grade(words.getFirst(), words.subList(1, words.size()));
      case REVIEW -> new ReviewActions(context).review(first.map(_ -> String.join(" ", words)));
      case DECIDE -> new ReviewActions(context).decide(words);
      case AUTOGRADER -> teacher.autograder(words.getFirst(), words.getLast(), grading);
    }
  }

  private Action checkedAction(List<String> typed) {
    Action chosen =
        Stream.of(Action.values())
            .filter(known -> known.name().equalsIgnoreCase(action))
            .findFirst()
            .orElseThrow(() ->
                new UsageException(
                    "assignment does not know " + Style.sanitize(action),
                    "the actions are " + String.join(", ", new Actions())));
    String example = ("assignment " + chosen + " " + chosen.example).strip();
    for (String word : typed) {
      String option = word.replaceFirst("=.*", "");
      if (option.startsWith("--")
          && option.length() > 2
          && !(chosen.options + " ").contains(option + " ")) {
        throw new UsageException(
            "assignment " + chosen + " has no option " + Style.sanitize(option), example);
      }
    }
    if (words.size() < chosen.fewest
        || words.size() > chosen.most
        || (chosen == Action.START && students.size() > 1)) {
      throw new UsageException(
          "assignment "
              + chosen
              + (words.size() < chosen.fewest ? " needs more words" : " takes fewer words"),
          example);
    }
    return chosen;
  }
}
