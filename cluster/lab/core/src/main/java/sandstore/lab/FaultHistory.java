// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.view.ClusterView;

/** The latest fault commands of one cluster, for {@code undo}. Thread-safe. */
public final class FaultHistory implements AutoCloseable {
  private static final int KEPT = 100;

  /** A command that has succeeded: its name, its line, and the states around it. */
  public record Change(String command, String line, State before, State after) {}

  /** The cluster at one moment. */
  public record State(ClusterView view, FaultState faults) {
    static final State NONE = new State(ClusterView.EMPTY, FaultState.of(ClusterView.EMPTY));

    static State of(Cluster cluster) {
      return new State(cluster.view(), FaultState.of(cluster));
    }
  }

  private final Cluster cluster;
  private final Deque<Change> changes = new ArrayDeque<>();

  /** The order of the last event before the newest command of a user. */
  private volatile long newestOrder = -1;

  private FaultHistory(Cluster cluster) {
    this.cluster = cluster;
  }

  /** The history of this cluster. It ends with the cluster. */
  public static FaultHistory of(Cluster cluster) {
    return cluster.resource(FaultHistory.class, FaultHistory::new);
  }

  /** A fault of a lesson ends the history, because the lesson builds on it. */
  void add(String command, String line, State before, CommandSource source) {
    if (source.access() == CommandSource.Access.CONFINED) {
      close();
      return;
    }
    newestOrder = before.view().order();
    if (!command.equals("undo")) {
      cluster.settleOwnEvents();
      push(new Change(command, line.strip(), before, State.of(cluster)));
    }
  }

  private synchronized void push(Change change) {
    changes.addLast(change);
    if (changes.size() > KEPT) {
      changes.removeFirst();
    }
  }

  /** Whether a user has run a fault command, or undo, after the event of this order. */
  public boolean hasCommandAfter(long order) {
    return newestOrder >= order;
  }

  /** Removes and returns the newest change. */
  public synchronized Optional<Change> pop() {
    return Optional.ofNullable(changes.pollLast());
  }

  /** Forgets all changes. */
  @Override
  public synchronized void close() {
    changes.clear();
  }
}
