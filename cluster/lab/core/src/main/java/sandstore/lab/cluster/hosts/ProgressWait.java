// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.hosts;

import java.util.function.LongSupplier;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;

/**
 * Waits for work that grows with the store, such as the replay of a log. Its time limit applies
 * only to a wait without progress.
 */
public final class ProgressWait {
  /** A wait with a time limit of its own. */
  public interface Attempt {
    /** Returns true when the work is done, or false at the time limit. */
    boolean await() throws InterruptedException;
  }

  private ProgressWait() {}

  /**
   * Repeats the attempt as long as the progress grows.
   *
   * @param progress a counter of the work, in any unit
   * @param minimum by how much the counter must grow during each attempt
   * @return whether the work is done
   */
  public static boolean await(Attempt attempt, LongSupplier progress, long minimum)
      throws InterruptedException {
    long before;
    do {
      before = progress.getAsLong();
      if (attempt.await()) {
        return true;
      }
    } while (progress.getAsLong() - before >= minimum);
    return false;
  }

  /** The sum of the applied indexes of all nodes. It grows while any node replays its log. */
  public static long appliedEntries(ClusterView view) {
    return view.nodes().values().stream().mapToLong(NodeView::appliedIndex).sum();
  }
}
