// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Style;

/** Runs the trials of an experiment, one after another, on clusters of its own. */
public final class ExperimentRun {
  /**
   * So many failed trials without a success end the run, if all were refused or each variant was
   * tried.
   */
  private static final int HOPELESS_AFTER = 3;

  /** Learns how the run goes. */
  public interface Watcher {
    /** The cluster of a variant starts. */
    default void starting(String variant) {}

    /** A trial has ended, and is the last one of the result. */
    void ended(ExperimentResult result) throws IOException;
  }

  private final LabSettings like;
  private final Watcher watcher;
  private ExperimentResult result;
  private @Nullable TrialCluster cluster;
  private int clusterNumber;
  private int failuresOfClusters;

  /**
   * Prepares a run.
   *
   * @param result the trials that an earlier run has finished
   */
  ExperimentRun(LabSettings like, ExperimentResult result, Watcher watcher) {
    this.like = like;
    this.result = result;
    this.watcher = watcher;
  }

  /** Checks a script, and runs it with its own number of trials. It stores nothing. */
  public static ExperimentResult of(Experiment experiment, Lab lab, Watcher watcher)
      throws IOException, InterruptedException {
    var header = new TrialJournal.Header(experiment.trials(), 1, MachineText.describe());
    var run =
        new ExperimentRun(
            lab.settings(),
            new ExperimentResult(
                experiment, ExperimentCheck.run(experiment, lab), header, List.of()),
            watcher);
    run.toEnd()
        .ifPresent(failure -> {
          throw new IllegalStateException(failure.message());
        });
    return run.result();
  }

  /** The trials so far, also after an interrupt. */
  ExperimentResult result() {
    return result;
  }

  /** The trials of this run that have failed, although each part has worked. */
  int failuresOfClusters() {
    return failuresOfClusters;
  }

  /** Returns the failure that shows that the script cannot work; empty if all trials have run. */
  Optional<CommandResult> toEnd() throws IOException, InterruptedException {
    Experiment experiment = result.experiment();
    List<TrialSchedule.Slot> slots =
        TrialSchedule.of(experiment, result.header().trials(), result.header().seed());
    try {
      for (int next = result.trials().size(); next < slots.size(); next++) {
        TrialSchedule.Slot slot = slots.get(next);
        boolean isLast =
            next + 1 == slots.size() || slots.get(next + 1).cluster() != slot.cluster();
        Optional<TrialCluster.LineFailedException> failure =
            trial(slot, experiment.variants().get(slot.variant()), isLast);
        if (failure.isPresent() && isHopeless(failure.get().result(), slots.size())) {
          return Optional.of(
              failure
                  .get()
                  .result()
                  .withMessage(
                      Style.sanitize(experiment.name())
                          + Experiment.EXTENSION
                          + ", "
                          + failure.get().getMessage()));
        }
        watcher.ended(result);
      }
      return Optional.empty();
    } finally {
      closeCluster();
    }
  }

  private boolean isHopeless(CommandResult failure, int planned) {
    List<TrialRecord> trials = result.trials();
    boolean allTried =
        trials.stream().map(TrialRecord::variant).distinct().count()
            == result.experiment().variants().size();
    return trials.stream().allMatch(TrialRecord::hasFailed)
        && (failure.status() == 2 || allTried)
        && trials.size() >= Math.min(planned, HOPELESS_AFTER);
  }

  /** After a failure, the state of the cluster is not known, so the next trial gets a new one. */
  private Optional<TrialCluster.LineFailedException> trial(
      TrialSchedule.Slot slot, Variant variant, boolean isLast)
      throws IOException, InterruptedException {
    if (slot.cluster() != clusterNumber) {
      closeCluster();
    }
    clusterNumber = slot.cluster();
    boolean isNew = cluster == null;
    TrialCluster used =
        cluster == null ? new TrialCluster(like, result.experiment().programs()) : cluster;
    cluster = used;
    Instant started = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    ProcessorTimes before = ProcessorTimes.read();
    Map<String, Double> values = Map.of();
    Optional<TrialCluster.LineFailedException> failure = Optional.empty();
    try {
      if (isNew) {
        watcher.starting(variant.name());
        var _ = used.play(result.experiment().setup(), variant, slot);
      }
      used.awaitRandomPhase(slot.seed());
      values =
          used.play(
              isLast ? result.experiment().lastSteps(variant) : result.experiment().steps(),
              variant,
              slot);
    } catch (TrialCluster.LineFailedException e) {
      failure = Optional.of(e);
    }
    result =
        result.with(
            new TrialRecord(
                variant.name(),
                slot.trial(),
                slot.round(),
                slot.seed(),
                started.toString(),
                values,
                used.settings(),
                ProcessorTimes.read().otherLoadSince(before).orElse(null),
                failure.map(Throwable::getMessage).orElse("")));
    if (failure.isPresent()) {
      failuresOfClusters += failure.get().byPart ? 0 : 1;
      closeCluster();
    }
    return failure;
  }

  private void closeCluster() throws IOException {
    TrialCluster open = cluster;
    cluster = null;
    if (open != null) {
      open.close();
    }
  }
}
