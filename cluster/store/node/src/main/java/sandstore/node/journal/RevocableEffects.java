// SPDX-License-Identifier: Apache-2.0
package sandstore.node.journal;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import sandstore.node.metadata.Namespace.Effect;

/**
 * Delays the deletions of entries that a later primary may discard. A discarded entry brings its
 * files back, and they need their chunks. An entry is <em>stable</em> when every node has it. Then
 * every later primary has it too. Other effects pass at once. Not thread-safe.
 */
final class RevocableEffects implements Consumer<Effect> {
  private final Consumer<Effect> next;
  private final Deque<Effect.Garbage> delayed = new ArrayDeque<>();
  private long stableIndex;

  /** No later entry has changed the replicas of a chunk. */
  private long lastMoveIndex;

  /**
   * @param lastIndex the end of the log at the start; a replay does not show which entries moved
   *     replicas
   */
  RevocableEffects(Consumer<Effect> next, long lastIndex) {
    this.next = next;
    this.lastMoveIndex = lastIndex;
  }

  @Override
  public void accept(Effect effect) {
    if (effect instanceof Effect.Garbage garbage) {
      delayed.add(garbage);
      return;
    }
    if (effect instanceof Effect.Placed placed) {
      lastMoveIndex = placed.index();
    }
    next.accept(effect);
  }

  /** Runs the deletions up to this index, because every node has those entries. */
  void stableUpTo(long index) {
    stableIndex = Math.max(stableIndex, index);
    while (!delayed.isEmpty() && delayed.element().index() <= stableIndex) {
      next.accept(delayed.remove());
    }
  }

  /** Forgets the deletions of discarded entries. */
  void discardAfter(long lastKept) {
    delayed.removeIf(garbage -> garbage.index() > lastKept);
    lastMoveIndex = Math.min(lastMoveIndex, lastKept);
    stableIndex = Math.min(stableIndex, lastKept); // lower only without fencing
  }

  /** See {@link Journal#mayUndoMoves}. */
  boolean mayUndoMoves() {
    return lastMoveIndex > stableIndex;
  }
}
