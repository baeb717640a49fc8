// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** For each situation, the smallest run that has reached it. */
final class RunArchive {
  /** Longer runs are slow to continue and to shrink. */
  private static final int MAX_STEPS = 120;

  private static final int MAX_CHARACTERS = 256 << 10;
  private static final int CANDIDATES = 4;

  private static final class Cell {
    Simulation run;
    int visits;

    Cell(Simulation run) {
      this.run = run;
    }
  }

  private final Map<Long, Cell> bySituation = new HashMap<>();
  private final List<Cell> cells = new ArrayList<>();

  /** Counts a visit, and stores a copy of the run if it is the first or the smallest one. */
  void add(long situation, Simulation run) {
    Cell cell = bySituation.get(situation);
    if (cell != null) {
      cell.visits++;
      if (run.characters() < cell.run.characters()) {
        cell.run = run.fork();
      }
    } else if (run.steps().size() <= MAX_STEPS && run.characters() <= MAX_CHARACTERS) {
      cell = new Cell(run.fork());
      bySituation.put(situation, cell);
      cells.add(cell);
    }
  }

  /** A run to continue. Situations with few visits are more likely. */
  Optional<Simulation> pick(Random random) {
    if (cells.isEmpty()) {
      return Optional.empty();
    }
    Cell rarest =
        random
            .ints(CANDIDATES, 0, cells.size())
            .mapToObj(cells::get)
            .min(Comparator.comparingInt(cell -> cell.visits))
            .orElseThrow();
    rarest.visits++;
    return Optional.of(rarest.run.fork());
  }
}
