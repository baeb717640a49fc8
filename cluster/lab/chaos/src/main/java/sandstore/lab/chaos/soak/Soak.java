package sandstore.lab.chaos.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import sandstore.lab.CommandContext;
import sandstore.lab.reply.Style;
import sandstore.wire.StoreException;

/** Runs trials, and keeps their results in a folder. It skips a trial whose result is there. */
final class Soak {
  private final CommandContext context;
  private final SoakFolder folder;
  private final boolean withOperator;
  private final Map<String, TrialResult> results = new TreeMap<>();

  /**
   * @param withOperator whether a share of the trials also runs the operator model
   */
  Soak(CommandContext context, SoakFolder folder, boolean withOperator) {
    this.withOperator = withOperator;
    this.context = context;
    this.folder = folder;
  }

  /** Runs a trial or reads its stored result, and prints one line about it. */
  void run(TrialPlan plan) throws InterruptedException, IOException {
    folder.check(plan);
    Path file = folder.result(plan);
    boolean stored = Files.exists(file);
    TrialResult result = stored ? TrialResult.read(file) : runAndStore(plan);
    results.put(result.name(), result);
    Style style = result.passed() ? Style.GOOD : result.violated() ? Style.BAD : Style.WARN;
    String origin = stored ? " (from an earlier run)" : "";
    context.note(style.of(result.name()) + " " + Style.sanitize(result.describe()) + origin);
  }

  private TrialResult runAndStore(TrialPlan plan) throws InterruptedException, IOException {
    Consumer<String> progress =
        phase -> context.progress("soak " + plan.name(), results.size(), 0, "trials", phase);
    try {
      TrialResult result = new SoakTrial(context.lab(), plan, folder, progress).run();
      if (withOperator && OperatorTrial.isPartOf(result.seed())) {
        progress.accept("an operator at work");
        result = result.with(new OperatorTrial(context.lab(), result.seed(), folder).run());
      }
      result.write(folder.newResult(plan));
      return result;
    } catch (StoreException e) {
      // Not stored, so the next soak tries again.
      return TrialResult.notStarted(plan, String.valueOf(e.getMessage()));
    }
  }

  /** The results so far, sorted by name. */
  List<TrialResult> results() {
    return List.copyOf(results.values());
  }
}
