// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.command.shared.CallerPaths;
import sandstore.lab.experiment.Experiment;
import sandstore.lab.experiment.ExperimentResult;
import sandstore.lab.experiment.ExperimentSession;
import sandstore.lab.experiment.ResultFiles;
import sandstore.lab.experiment.SeededRun;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lessons.grade.Item;
import sandstore.lessons.grade.ItemResult;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.grade.ItemResult.Share;
import sandstore.lessons.grade.Submission;
import sandstore.lessons.grade.SubmissionDraft;
import sandstore.lessons.page.MarkdownText;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.work.Student;
import sandstore.lessons.work.UngradableException;
import sandstore.lessons.work.WorkHistory;
import sandstore.lessons.work.WorkNotes;

/**
 * An experiment with questions. The finished run is one share, and so is each question. The
 * student's id selects the seed. An answer can be changed, so a student does not see its grade.
 */
record ExperimentItem(Experiment experiment, List<FencedQuestion> fenced) implements Item {
  private static final String RUN = "run";
  private static final String ANSWER = "answer";
  private static final String HIDDEN = "answered; your teacher's lab grades it";

  /** The questions as a student reads them. */
  List<ScreenPart.Question> questions() {
    return fenced.stream().map(question -> question.read(experiment, (_, _) -> 1)).toList();
  }

  @Override
  public String title() {
    return "experiment " + experiment.name();
  }

  private SeededRun runOf(Student student) {
    return new SeededRun(experiment, student.variant(title(), Integer.MAX_VALUE));
  }

  private WorkHistory history(Path home) {
    return new WorkHistory(home, title());
  }

  /** Replaces the student's answer to a question, and returns it. */
  String answer(Path home, ScreenPart.Question question, String typed) throws IOException {
    String stored = question.readAnswer(typed);
    history(home).setValue(question.id(), stored);
    return stored;
  }

  /** {@code assignment open} of an experiment shows its questions. */
  @ResultKind("assignment-questions")
  record Asked(List<String> questions) {}

  @Override
  public void open(CommandContext context) throws IOException {
    Path home = context.lab().home();
    SeededRun run = runOf(Student.in(home));
    var session = new ExperimentSession(context, experiment, new ResultFiles(), "");
    Optional<ExperimentResult> finished = run.read(run.linesIn(home));
    if (finished.isPresent()) {
      session.show(finished.get());
    } else {
      var _ = session.run(null, run.seed(), false);
    }
    List<String> text = new ArrayList<>();
    for (ScreenPart.Question question : questions()) {
      text.add("");
      text.addAll(MarkdownText.lines(question.text(), context.lab().columns()));
      question
          .choices()
          .keySet()
          .forEach(letter ->
              text.addAll(MarkdownText.lines(question.choice(letter), context.lab().columns())));
      String given =
          history(home)
              .value(question.id())
              .map(said -> "   you said: " + Style.sanitize(said))
              .orElse("");
      text.add(
          Style.NODE.of("  assignment answer " + question.id() + " " + placeholder(question))
              + Style.DIM.of(given));
    }
    context.result(new Asked(questions().stream().map(ScreenPart.Question::id).toList()), text);
  }

  private static String placeholder(ScreenPart.Question question) {
    return switch (question.kind()) {
      case CHOICE -> "LETTER";
      case NUMBER -> "NUMBER";
      case SENTENCE -> "\"YOUR SENTENCE\"";
    };
  }

  @Override
  public void collect(SubmissionDraft draft) throws IOException {
    Path home = draft.context().lab().home();
    PathRedactor paths = CallerPaths.of(draft.context());
    List<String> notes = new ArrayList<>();
    runOf(draft.student())
        .linesIn(home)
        .forEach(line -> notes.add(RUN + " " + paths.removeFrom(line)));
    for (ScreenPart.Question question : questions()) {
      history(home)
          .value(question.id())
          .ifPresent(said -> notes.add(ANSWER + " " + question.id() + " " + said));
    }
    draft.addNotes(this, notes);
  }

  @Override
  public ItemResult read(Submission submission) throws IOException, UngradableException {
    WorkNotes notes = submission.notes(this).orElse(new WorkNotes(submission.student(), List.of()));
    Optional<ExperimentResult> run = runOf(submission.student()).read(notes.all(RUN));
    List<Share> shares = new ArrayList<>();
    shares.add(
        run.isPresent()
            ? Share.earned("the run")
            : new Share("the run", Outcome.OWED, "not finished"));
    for (FencedQuestion question : fenced) {
      ScreenPart.Question asked = question.read(experiment, (_, _) -> 1);
      String said =
          notes.all(ANSWER + " " + asked.id()).stream()
              .filter(asked::accepts)
              .findFirst()
              .orElse("");
      shares.add(share(question, said, run).answering(asked.text(), said, ""));
    }
    ItemResult result = ItemResult.of(shares);
    return run.map(found ->
            result.with(
                new ItemResult.Fingerprint(
                    ItemResult.Fingerprint.RECORDING,
                    experiment.name(),
                    Hashing.sha256()
                        .hashString(
                            found.trials().stream()
                                .map(t -> t.started() + t.values())
                                .toList()
                                .toString(),
                            UTF_8)
                        .toString())))
        .orElse(result);
  }

  private Share share(FencedQuestion fence, String said, Optional<ExperimentResult> run) {
    ScreenPart.Question question = fence.read(experiment, (_, _) -> 1);
    String name = "question " + question.id();
    if (said.isEmpty()) {
      return new Share(name, Outcome.OWED, "not answered");
    }
    if (question.kind() == ScreenPart.Question.Kind.SENTENCE) {
      return Share.toRead(name, said);
    }
    if (fence.needsRun()) {
      if (run.isEmpty()) {
        return new Share(name, Outcome.OWED, "it is about a run that is not finished");
      }
      try {
        question =
            fence.read(
                experiment, (measure, variant) -> run.get().samples(measure, variant).median());
      } catch (FencedQuestion.MistakeException noNumber) {
        return new Share(
            name, Outcome.UNKNOWN, "answered " + said + ", but all its trials have failed");
      }
    }
    return question.isRight(said).orElse(false)
        ? Share.earned(name)
        : new Share(name, Outcome.MISSED, "the answer " + said + " is wrong");
  }

  @Override
  public ItemResult forStudent(ItemResult result) {
    Stream<Share> answers =
        result.shares().stream()
            .skip(1)
            .map(share ->
                share.outcome() == Outcome.OWED
                    ? share
                    : new Share(share.name(), Outcome.UNKNOWN, HIDDEN));
    return ItemResult.of(Stream.concat(result.shares().stream().limit(1), answers).toList());
  }
}
