package sandstore.benchmarks.figures;

import static com.google.common.base.Preconditions.checkState;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.util.List;
import sandstore.lab.Lab;
import sandstore.lab.experiment.Experiment;
import sandstore.lab.experiment.ExperimentParser;
import sandstore.lab.experiment.ExperimentResult;
import sandstore.lab.experiment.ExperimentRun;

/** Measures the time from killing the leader to the next acknowledged write. */
@AutoService(BenchmarkSuite.class)
public final class FailoverSuite extends BenchmarkSuite {
  private static final int KILLS_PER_TIME = 6;

  private static final String SCRIPT =
"""
up raft --nodes 3
trials %s
  measure failover: kill leader; mkdir /after-kill-$trial --timeout 60s
  start all; wait healthy within 60s
  measure extra = term - start.term - 1
  ? wait false within 500ms
""";

  public FailoverSuite() {
    super("failover", 30, Runs.BY_DEFAULT);
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    int kills = KILLS_PER_TIME * bed.times();
    Experiment experiment = ExperimentParser.parse(name(), SCRIPT.formatted(kills));
    try (Lab lab = bed.emptyLab()) {
      ExperimentResult result =
          ExperimentRun.of(
              experiment,
              lab,
              now ->
                  bed.progress()
                      .accept("killed the leader, " + now.trials().size() + " of " + kills));
      result.trials().forEach(trial -> checkState(!trial.hasFailed(), "%s", trial.failure()));
      List<Double> seconds =
          result.samples("failover").values().stream().map(millis -> millis / 1000).toList();
      return List.of(
          new MeasuredFigure("kill leader -> next acknowledged write", seconds, "s", 1.2),
          MeasuredFigure.of(
              "extra terms (split votes) in " + kills + " kills",
              "",
              Double.NaN,
              result.samples("extra").values().stream().mapToDouble(terms -> terms).sum()));
    }
  }
}
