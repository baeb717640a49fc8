// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.ownraft.contract.ContractReader;
import sandstore.ownraft.contract.ContractWriter;
import sandstore.ownraft.contract.RaftProgram;
import sandstore.ownraft.search.RaftMove;
import sandstore.ownraft.search.RaftStage;
import sandstore.ownraft.search.RunScript;
import sandstore.ownraft.search.RunStart;
import sandstore.ownraft.search.Simulation;

/**
 * The steps of a saved failure, as they happened. The comments of its file have the input, the
 * answer and the standard error of each step, so no program runs.
 */
public record SavedRun(RaftStage stage, RunStart start, List<Simulation.Played> steps) {
  private static final String STEP = "# step ";
  private static final String LATER_MOVE = "# move: ";
  private static final String INPUT = "# in:  ";
  private static final String OUTPUT = "# out: ";
  private static final String PRINTED = "# err: ";
  private static final String CRASH = "no valid answer";

  /** The lines of one step, as a program that gives the recorded answer. */
  private record Recorded(List<String> lines) implements RaftProgram {
    List<String> values(String prefix) {
      return lines.stream()
          .filter(line -> line.startsWith(prefix))
          .map(line -> line.substring(prefix.length()))
          .toList();
    }

    Optional<RaftMove> move() {
      return Stream.concat(values(LATER_MOVE).stream(), lines.stream())
          .flatMap(line -> RaftMove.parse(line).stream())
          .findFirst();
    }

    /** False if the file was edited. */
    boolean fits(Simulation.Played step) {
      return !step.transition().input().reachesProgram()
          || (values(INPUT).contains(ContractWriter.request(step.request()))
              && step.crashed() == values(OUTPUT).contains(CRASH));
    }

    @Override
    public Answer step(Request request) {
      return new ContractReader(request.node(), request.nodes())
          .answer(String.join("", values(OUTPUT)));
    }

    @Override
    public List<String> standardError() {
      return values(PRINTED);
    }
  }

  /**
   * A move after the end of the faults is a comment, because the lab chooses it again in each run.
   */
  static List<String> linesOf(Simulation.Played step, String sentence, boolean chosen) {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "",
                STEP + step.number() + ": " + sentence,
                (chosen ? "" : LATER_MOVE) + step.move()));
    if (step.transition().input().reachesProgram()) {
      lines.add(INPUT + ContractWriter.request(step.request()));
      lines.add(
          OUTPUT + (step.crashed() ? CRASH : ContractWriter.answer(step.transition().answer())));
      step.printed().forEach(line -> lines.add(PRINTED + line.replaceAll("[\\p{Cc}\\v]", " ")));
    }
    return lines;
  }

  /**
   * Reads the file. The steps end before the first one that its comments do not describe.
   *
   * @throws IllegalArgumentException as {@link RunScript#parse} does
   */
  public static SavedRun parse(List<String> lines) {
    RunScript script = RunScript.parse(lines);
    List<String> block = new ArrayList<>();
    Recorded recorded = new Recorded(block);
    Simulation run = new Simulation(recorded, script.start(), List.of());
    List<Simulation.Played> steps = new ArrayList<>();
    int[] starts =
        IntStream.rangeClosed(0, lines.size())
            .filter(i -> i == lines.size() || lines.get(i).startsWith(STEP))
            .toArray();
    for (int i = 0; i + 1 < starts.length && steps.size() == i; i++) {
      block.clear();
      block.addAll(lines.subList(starts[i], starts[i + 1]));
      recorded.move().flatMap(move -> play(run, move)).filter(recorded::fits).ifPresent(steps::add);
    }
    return new SavedRun(script.stage(), script.start(), List.copyOf(steps));
  }

  private static Optional<Simulation.Played> play(Simulation run, RaftMove move) {
    try {
      return run.play(move);
    } catch (InterruptedException e) {
      throw new IllegalStateException("a recorded step never waits", e);
    }
  }
}
