// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Longs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.command.shared.CallerPaths;
import sandstore.lab.experiment.Experiment;
import sandstore.lab.experiment.ExperimentResult;
import sandstore.lab.experiment.ExperimentScripts;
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
record ExperimentItem(
    Experiment experiment, Map<String, ChartUnit> units, List<ExperimentQuestion> graded)
    implements Item {
  static final String THE_RUN = "the run";

  private static final String SCRIPT = "script";
  private static final String SEED = "seed";
  private static final String RUN = "run";
  private static final String ANSWER = "answer";
  private static final String HIDDEN = "answered; your teacher's lab grades it";

  /** Checks the lines of the script, and the questions. */
  static ExperimentItem of(
      CommandContext context, Experiment experiment, List<FencedQuestion> fenced)
      throws IOException {
    var units = new ExperimentSession(context, experiment, new ResultFiles(), "").units();
    return new ExperimentItem(
        experiment,
        units,
        fenced.stream().map(fence -> new ExperimentQuestion(fence, experiment, units)).toList());
  }

  /** The questions as a student reads them. */
  List<ScreenPart.Question> questions() {
    return graded.stream().map(ExperimentQuestion::asked).toList();
  }

  @Override
  public String title() {
    return "experiment " + experiment.name();
  }

  SeededRun runOf(Student student) {
    return new SeededRun(experiment, units, student.variant(title(), Integer.MAX_VALUE));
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
              .map(said ->
                  "   you said: "
                      + Style.sanitize(said)
                      + question
                          .number()
                          .map(number -> " " + number.unit())
                          .orElse("")
                          .stripTrailing())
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
      case NUMBER -> ("NUMBER " + question.number().orElseThrow().unit()).strip();
      case SENTENCE -> "\"YOUR SENTENCE\"";
    };
  }

  @Override
  public void collect(SubmissionDraft draft) throws IOException {
    Path home = draft.context().lab().home();
    PathRedactor paths = CallerPaths.of(draft.context());
    List<String> notes = new ArrayList<>();
    SeededRun run = runOf(draft.student());
    List<String> lines = run.linesIn(home);
    lines.forEach(line -> notes.add(RUN + " " + paths.removeFrom(line)));
    if (run.read(lines).isPresent()) { // for experiment show
      notes.add(SEED + " " + run.seed());
      experiment.text().lines().forEach(line -> notes.add(SCRIPT + " " + line));
    }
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
    SeededRun own = runOf(submission.student());
    Optional<ExperimentResult> run = own.read(notes.all(RUN));
    Share ofRun =
        run.isPresent()
            ? Share.earned(THE_RUN)
            : own.changeSince(notes.all(RUN))
                .map(change -> new Share(THE_RUN, Outcome.UNKNOWN, "finished, but " + change))
                .orElse(new Share(THE_RUN, Outcome.OWED, "not finished"));
    List<Share> shares = new ArrayList<>(List.of(ofRun));
    for (ExperimentQuestion question : graded) {
      ScreenPart.Question asked = question.asked();
      String said =
          notes.all(ANSWER + " " + asked.id()).stream()
              .filter(asked::accepts)
              .findFirst()
              .orElse("");
      shares.add(question.grade(said, run, ofRun));
    }
    boolean hasScript = !notes.all(SCRIPT).isEmpty() || (run.isPresent() && isShipped(experiment));
    boolean disputed =
        ofRun.outcome() == Outcome.UNKNOWN
            || shares.stream().anyMatch(share -> share.outcome() == Outcome.MISSED);
    ItemResult result =
        ItemResult.of(shares)
            .withChart(run.map(SeededRun::chartOf).orElse(""))
            .shownBy(
                hasScript && disputed ? "lab experiment show " + Submission.notesOf(this) : "");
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

  private static boolean isShipped(Experiment experiment) {
    return ExperimentScripts.SHIPPED.contains(experiment.name())
        && ExperimentScripts.shipped(experiment.name()).text().equals(experiment.text());
  }

  /** The run in a student's notes, by the script that she had; empty if they have none. */
  static Optional<ExperimentResult> runIn(CommandContext context, String name, WorkNotes notes)
      throws IOException {
    List<String> script = notes.all(SCRIPT);
    if (script.isEmpty() && !ExperimentScripts.SHIPPED.contains(name)) {
      return Optional.empty();
    }
    Experiment hers =
        script.isEmpty()
            ? ExperimentScripts.shipped(name)
            : ExperimentScripts.parse(name, String.join("\n", script));
    ExperimentItem item = of(context, hers, List.of());
    long seed =
        notes.all(SEED).stream()
            .flatMap(number -> Stream.ofNullable(Longs.tryParse(number)))
            .findFirst()
            .orElse(item.runOf(notes.student()).seed());
    return new SeededRun(hers, item.units(), seed).read(notes.all(RUN));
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
