// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import sandstore.lab.CommandSource;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.TrialFolder;
import sandstore.lab.bench.SettingColumns;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.command.network.FaultSeed;
import sandstore.lab.command.script.ConditionOptions;
import sandstore.lab.condition.Condition;
import sandstore.lab.event.EventLog;
import sandstore.lab.eventtext.PartSentences;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.LinePlayer;
import sandstore.lab.syntax.MarkedLine;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.Word;
import sandstore.lab.view.ClusterView;
import sandstore.proto.PartChanged;
import sandstore.wire.settings.Timing;

/**
 * A temporary lab that runs the setup and the trials of an experiment. Closing it deletes its
 * cluster.
 */
final class TrialCluster implements Closeable {
  /** A line has not ended as it must. */
  static final class LineFailedException extends Exception {
    /** Whether a learner's part has failed, and not the cluster. */
    final boolean byPart;

    private final transient CommandResult result;

    LineFailedException(Experiment.Step step, CommandResult result) {
      this(step, result, false);
    }

    LineFailedException(Experiment.Step step, CommandResult result, boolean byPart) {
      super(Style.strip("line " + step.number() + ": " + result.message()));
      this.result = result;
      this.byPart = byPart;
    }

    CommandResult result() {
      return result;
    }
  }

  private final TrialFolder folder;
  private final Lab lab;
  private final CommandSource source;
  private final Map<String, Reply.Result> results = new ConcurrentHashMap<>();
  private final AtomicLong repliedNanos = new AtomicLong();
  private final List<EventTimes.Span> spans = new ArrayList<>();
  private final Optional<Path> programs;
  private long seed;

  TrialCluster(LabSettings like, Optional<Path> programs) throws IOException {
    this.programs = programs;
    folder = TrialFolder.create(like, "experiment");
    lab = folder.startLab();
    source =
        new CommandSource(
                folder.path(),
                CommandSource.Access.EXPERIMENT,
                reply -> {
                  if (reply instanceof Reply.Result result) {
                    repliedNanos.set(System.nanoTime());
                    results.put(result.kind(), result);
                  }
                })
            .waitingForClock();
  }

  /**
   * Waits for a random part of the heartbeat interval. The last trial may have ended with a
   * heartbeat, and a fault must not always come right after one.
   */
  void awaitRandomPhase(long trialSeed) throws InterruptedException {
    Duration heartbeat =
        lab.cluster().map(up -> up.spec().timing().heartbeat()).orElse(Duration.ZERO);
    TimeUnit.NANOSECONDS.sleep(
        (long) (new SplittableRandom(trialSeed).nextDouble() * heartbeat.toNanos()));
  }

  /** Plays the lines, and returns what they have measured. */
  Map<String, Double> play(List<Experiment.Step> steps, Variant variant, TrialSchedule.Slot slot)
      throws InterruptedException, LineFailedException {
    seed = slot.seed();
    results.clear();
    var trial = new MeasuredValue.Source(lab, lab.view(), results.values());
    List<Statement> before = new ArrayList<>();
    Map<String, Double> values = new LinkedHashMap<>();
    for (Experiment.Step step : steps) {
      MarkedLine line = new MarkedLine(variant.fill(step.text(), slot.trial(), seed));
      if (step.kind() == Experiment.Step.Kind.VALUE) {
        values.put(
            step.measure(),
            MeasuredValue.of(line.written(), lab, before)
                .reader()
                .apply(trial)
                .orElseThrow(() ->
                    new LineFailedException(
                        step, new CommandResult(1, line.written() + " has no value", ""))));
        continue;
      }
      CommandResult result = run(line);
      requireWorkingParts(step);
      // Each line was checked before the run, so a refusal is about the cluster: a missing file.
      if (line.mustFail() ? result.status() == 0 : !line.allows(result)) {
        throw new LineFailedException(
            step,
            result.status() == 0
                ? new CommandResult(1, "the line must fail, but has succeeded", "")
                : result);
      }
      if (step.kind() == Experiment.Step.Kind.DURATION) {
        values.put(step.measure(), millis(line.statements().get(spans.size() - 1)));
      }
      before.addAll(line.statements());
    }
    return values;
  }

  /** Otherwise the trial would measure the built-in rule under the name of the part. */
  private void requireWorkingParts(Experiment.Step step) throws LineFailedException {
    for (PartChanged part : lab.view().admin().getPartsList()) {
      if (part.getState() == PartChanged.State.FAILED) {
        throw new LineFailedException(step, new CommandResult(1, PartSentences.of(part), ""), true);
      }
    }
  }

  private CommandResult run(MarkedLine line) throws InterruptedException {
    spans.clear();
    LinePlayer<Statement> player = this::run;
    return player.play(line.statements()).map(LinePlayer.Stop::result).orElse(CommandResult.OK);
  }

  private CommandResult run(Statement statement) {
    Optional<Cluster> cluster = lab.cluster();
    cluster.ifPresent(up -> FaultSeed.of(up).set(seed));
    long after = lab.view().order();
    long began = System.nanoTime();
    repliedNanos.set(began);
    CommandSource from =
        programs
            .filter(in -> Experiment.programsOf(statement).findAny().isPresent())
            .map(in -> new CommandSource(in, CommandSource.Access.FULL, source.replies()))
            .orElse(source);
    CommandResult result = lab.runFrom(from, statement.source());
    long replied =
        repliedNanos.get() == began || result.status() != 0
            ? System.nanoTime()
            : repliedNanos.get();
    spans.add(
        new EventTimes.Span(
            cluster.equals(lab.cluster()) ? after : 0, lab.view().order(), began, replied));
    return result;
  }

  /** The duration of the line that has just ended with this command. */
  private double millis(Statement statement) {
    EventTimes times =
        new EventTimes(
            lab.cluster().map(Cluster::events).orElseGet(() -> new EventLog(1, ClusterView.EMPTY)));
    EventTimes.Span last = spans.getLast();
    EventTimes.Span before = spans.get(Math.max(0, spans.size() - 2));
    long end =
        conditionOf(statement)
            .map(condition ->
                times
                    .becameTrue(condition, before, last)
                    .orElseGet(() ->
                        spans.size() > 1 && condition.test(lab.view())
                            ? times.end(before)
                            : last.repliedNanos()))
            .orElseGet(() -> times.end(last));
    return Math.max(0, Math.round((end - times.begin(spans.get(0))) / 1e3)) / 1e3;
  }

  /** Empty unless it is a {@code wait} for a condition that only events change. */
  private Optional<Predicate<ClusterView>> conditionOf(Statement statement) {
    if (!statement.name().equalsIgnoreCase("wait")
        || statement.values().stream().anyMatch(word -> word.contains("job"))) {
      return Optional.empty();
    }
    List<String> typed =
        statement.arguments().stream()
            .filter(word -> !word.asksForJson())
            .map(Word::typed)
            .toList();
    Condition condition =
        ConditionOptions.compiled(ConditionOptions.parse(typed, Duration.ZERO).condition());
    return Optional.of(
        view -> condition.evaluate(view, ConditionOptions.states(lab.jobs())).isTrue());
  }

  /** Empty if no cluster has started. */
  Map<String, String> settings() {
    return lab.lifecycle()
        .stored()
        .map(spec -> SettingColumns.of(spec, Timing.DEFAULT))
        .orElse(Map.of());
  }

  @Override
  public void close() throws IOException {
    try (folder;
        lab) {
      // The data is not needed, so no node must close its files.
      var _ = lab.cluster().map(up -> lab.runFrom(source, "kill all"));
    }
  }
}
