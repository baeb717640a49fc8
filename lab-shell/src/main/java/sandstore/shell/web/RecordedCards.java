// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.lab.CommandCatalog;
import sandstore.lab.CommandSource;
import sandstore.lab.CommandSource.Access;
import sandstore.lab.InterfaceText;
import sandstore.lab.Lab;
import sandstore.lab.Rights;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardMark;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.Statement;
import sandstore.lessons.engine.driver.LessonSession;
import sandstore.lessons.engine.input.OffScriptException;
import sandstore.lessons.engine.machine.LessonStep;
import sandstore.lessons.engine.trial.LearnerScreen;
import sandstore.lessons.script.TypedLine;
import sandstore.wire.NodeId;

/**
 * Reads the cards of one path through a lesson, and notes each with its picture and its replies.
 */
final class RecordedCards implements LearnerScreen, AutoCloseable {
  /** A reader looks at least this long, so the last events of a card are in its picture. */
  private static final long GLANCE_MILLIS = 600;

  private static final int MAX_REPLY_LINES = 40;
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");
  private static final Pattern NODE = Pattern.compile("node\\d+");

  /**
   * A card at which the lesson waited. A task has one more stop after each command.
   *
   * @param part the id of its open question or of its task; otherwise empty
   * @param moment the time of the card's own moment; empty if its picture is live
   * @param typed the learner's command that led to it; may be empty
   * @param output all lines and replies since the last stop
   * @param looks the reply of each command that the card names, and that only observes
   */
  record Stop(
      Card card,
      String part,
      RecordedFrames.Place place,
      Optional<Long> moment,
      String typed,
      List<Output> output,
      ClusterWords words,
      Map<String, String> looks) {
    /** The last stop of a lesson, with another card and no replies. */
    Stop with(Card end) {
      return new Stop(end, "", place, Optional.empty(), "", List.of(), words, Map.of());
    }
  }

  /** A line or a reply, and the time at which the picture reaches it. */
  record Output(long t, String text) {}

  final RecordedFrames frames;
  private final Lab lab;
  private final EventRedactor redactor;
  private final Optional<Stop> fork;
  private final Optional<NodeId> firstLeader;
  private final List<Stop> stops = new ArrayList<>();
  private final Queue<Output> output = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean awaitsAnswer = new AtomicBoolean();

  /** The command that has no stop yet. */
  private String typed = "";

  private boolean namesOtherNodes;

  /**
   * Listens to a new lab.
   *
   * @param fork for a wrong path, its open task in the record of the solutions. The record begins
   *     there
   */
  RecordedCards(Lab lab, Optional<Stop> fork, Optional<NodeId> firstLeader, PathRedactor paths) {
    this.lab = lab;
    this.fork = fork;
    this.firstLeader = firstLeader;
    redactor = new EventRedactor(paths.andHome(lab.home()), true);
    frames = new RecordedFrames(lab, redactor);
    lab.columns(() -> Card.COLUMNS);
    var unused = lab.addReplyListener(this::receive);
  }

  List<Stop> stops() {
    return List.copyOf(stops);
  }

  /** Whether the path was given up, because its task names other nodes than the fork's. */
  boolean namesOtherNodes() {
    return namesOtherNodes;
  }

  @Override
  public Optional<NodeId> firstLeader() {
    return firstLeader;
  }

  @Override
  public boolean readsToTheEnd() {
    return false;
  }

  @Override
  public CommandResult type(String line) {
    return lab.run(line, this::receive);
  }

  @Override
  public CommandResult typeForLesson(LessonSession session, TypedLine line)
      throws InterruptedException {
    SingleSteps steps = new SingleSteps(lab, session, step -> play(session, step));
    Iterator<Statement> commands = line.statements().iterator();
    if (!typed.isEmpty()) {
      glance(); // the commands of one line follow each other at once
    }
    CommandResult result = steps.play(commands.next());
    while (result.status() == 0 && commands.hasNext()) {
      result = steps.play(commands.next());
    }
    return result;
  }

  private CommandResult play(LessonSession session, TypedLine step) throws InterruptedException {
    if (!typed.isEmpty() && !stops.isEmpty()) {
      lab.cluster().ifPresent(Cluster::settleOwnEvents);
      session.checks().awaitResults();
      note("");
    }
    typed = step.text();
    print("› " + step.text());
    CommandResult result = session.player(this::receive).play(step);
    if (result.status() != 0) {
      print(result.outcome() + ": " + result.message());
    }
    return result;
  }

  private void receive(Reply reply) {
    if (ScreenResult.of(reply).equals(new ScreenResult.LessonProse(false))
        && awaitsAnswer.getAndSet(false)) {
      return; // it repeats the simulated learner's answer, which is not the reader's
    }
    if (reply instanceof Reply.Result result && !Card.isRepeatedBy(reply)) {
      print(text(result));
    } else if (reply instanceof Reply.Note note) {
      print(note.text());
    }
  }

  private static String text(Reply.Result result) {
    List<String> lines = result.text();
    return String.join("\n", Iterables.limit(lines, MAX_REPLY_LINES))
        + (lines.size() > MAX_REPLY_LINES ? "\n…" : "");
  }

  private void print(String styled) {
    long nanos = System.nanoTime();
    long millis =
        lab.cluster().map(up -> (nanos - up.events().originNanos()) / 1_000_000).orElse(0L);
    if (!styled.isBlank()) {
      output.add(new Output(millis, published(styled)));
    }
  }

  /** Of a lesson's local file, only the name stays. */
  private String published(String styled) {
    return redactor.withoutSecrets(
        Style.strip(styled).replaceAll(Pattern.quote(lab.home() + "/") + "(\\S*/)?", ""));
  }

  @Override
  public void read(Card card) throws OffScriptException {
    String part = partOf(card);
    awaitsAnswer.set(card.asks());
    if (stops.isEmpty() && fork.isPresent()) {
      typed = "";
      output.clear();
      if (!part.equals(fork.get().part())) {
        return;
      }
      namesOtherNodes = !namedNodes(card).equals(namedNodes(fork.get().card()));
      if (namesOtherNodes) {
        throw new OffScriptException("its task names other nodes than in the run of the solution");
      }
    }
    frames.begin();
    if (card.kind() != Card.Kind.END) {
      glance();
      note(part);
      practise(card);
    }
  }

  private static List<String> namedNodes(Card card) {
    Stream<String> marked =
        card.picture().marks().stream()
            .flatMap(
                mark -> mark instanceof CardMark.OfNode on ? Stream.of(on.node()) : Stream.of());
    return Stream.concat(NODE.matcher(card.text()).results().map(MatchResult::group), marked)
        .toList();
  }

  /** A card may ask the reader to stop or to run the clock. */
  private void practise(Card card) {
    if (card.practice() != Card.Practice.NONE && card.suggestion().startsWith("clock")) {
      typed = card.suggestion();
      print("› " + card.suggestion());
      var unused = type(card.suggestion());
      glance();
      note("");
    }
  }

  private String partOf(Card card) {
    LessonSession session = LessonSession.in(lab);
    LessonStep step = session.steps().get(session.state().place());
    return card.asks()
        ? session.steps().question(step).id()
        : card.kind() == Card.Kind.TASK && step.is(LessonStep.Kind.TASK)
            ? session.steps().task(step).id()
            : "";
  }

  private void glance() {
    Uninterruptibles.sleepUninterruptibly(GLANCE_MILLIS, TimeUnit.MILLISECONDS);
    lab.cluster().ifPresent(Cluster::settleOwnEvents);
  }

  private void note(String part) {
    Card card = lab.card();
    long moment = card.picture().moment();
    stops.add(
        new Stop(
            card,
            part,
            frames.now(),
            moment == 0 ? Optional.empty() : frames.millisOf(moment),
            typed,
            ImmutableList.copyOf(Iterables.consumingIterable(output)),
            ClusterWords.of(lab.view()),
            card.asks() ? Map.of() : looks(card)));
    typed = "";
  }

  private Map<String, String> looks(Card card) {
    Map<String, String> looks = new LinkedHashMap<>();
    for (MatchResult code : CODE.matcher(InterfaceText.forPage(card.text())).results().toList()) {
      String line = code.group(1);
      List<String> replies = new ArrayList<>();
      Consumer<Reply> keep =
          reply -> {
            if (reply instanceof Reply.Result result) {
              replies.add(text(result));
            }
          };
      if (observes(line)
          && lab.runFrom(new CommandSource(lab.home(), Access.REMOTE_READ_ONLY, keep), line)
                  .status()
              == 0) {
        looks.put(line, published(String.join("\n", replies)));
      }
    }
    return looks;
  }

  private boolean observes(String line) {
    return line.matches("[\\w /.-]+")
        && lab.spec(line.replaceFirst(" .*", ""))
            .filter(command -> CommandCatalog.rights(command).effect() == Rights.Effect.OBSERVES)
            .isPresent();
  }

  @Override
  public void close() {
    frames.close();
  }
}
