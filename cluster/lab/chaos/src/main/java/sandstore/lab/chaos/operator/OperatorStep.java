// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.operator;

import com.google.common.collect.ImmutableList;
import java.util.List;

/**
 * One step of the operator model.
 *
 * @param target a node, a zone or a path; empty if the kind needs none
 * @param path a second argument; empty if the kind needs none
 */
public record OperatorStep(Kind kind, String target, String path) {
  /**
   * What a step does. A lab line takes the target as its first argument, and the path as its
   * second.
   */
  public enum Kind {
    PUT_SMALL(false, "put --text small %s --timeout 3s"),
    PUT_LARGE(false, "put " + OperatorPlan.LARGE_FILE + " %s --timeout 3s"),
    DELETE(false, "rm %s --timeout 3s"),
    MOVE(false, "mv --replace %s %s --timeout 3s"),
    COPY(false, "cp %s %s --timeout 3s"),
    /** Converts the files that {@code mv} and {@code cp} brought in, and joins equal files. */
    CONVERT(false, "policy %s --convert --timeout 3s"),
    ADD(false, "member add --zone %s"),
    DRAIN(false, "drain %s"),
    END_DRAIN(false, "drain %s --off"),
    REMOVE(false, "member remove %s"),
    REBALANCE(false, "rebalance now"),
    SET_COPIES(false, "copies %s"),
    SCRUB(false, "scrub now"),
    START(false, "start %s"),
    FREE_DISK(false, "disk %s ok"),
    RESTART(false, "down", "up", OperatorPlan.GRACE_LINE),
    /** Time passes, beyond the grace period. */
    WAIT(false, "wait underReplicated == 0 within 5s"),
    FORCE_REMOVE(true, "member remove %s --force"),
    RECOVER(true, "recover --force", "recover --confirm"),
    KILL(true, "kill %s"),
    WIPE(true, "wipe %s"),
    CORRUPT(true, "corrupt %s %s"),
    FAIL_FSYNC(true, "disk %s fsync"),
    QUARANTINE(true, "corrupt %s log", "restart %s"),
    FILL_DISK(true, "disk %s full");

    private final boolean mayLose;
    private final ImmutableList<String> lines;

    Kind(boolean mayLose, String... lines) {
      this.mayLose = mayLose;
      this.lines = ImmutableList.copyOf(lines);
    }

    /**
     * Whether it is a fault, or forced. No other step may leave a file less safe than it must be.
     */
    public boolean mayLose() {
      return mayLose;
    }
  }

  public OperatorStep(Kind kind, String target) {
    this(kind, target, "");
  }

  /** The step as lines of a lab script. */
  public List<String> lines() {
    return kind.lines.stream().map(line -> line.formatted(target, path)).toList();
  }
}
