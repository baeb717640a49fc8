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

  /** A command that has succeeded: its name, its line, and the views around it. */
  public record Change(String command, String line, ClusterView before, ClusterView after) {}

  private final Cluster cluster;
  private final Deque<Change> changes = new ArrayDeque<>();

  private FaultHistory(Cluster cluster) {
    this.cluster = cluster;
  }

  /** The history of this cluster. It ends with the cluster. */
  public static FaultHistory of(Cluster cluster) {
    return cluster.resource(FaultHistory.class, FaultHistory::new);
  }

  /** A fault of a lesson ends the history, because the lesson builds on it. */
  void add(String command, String line, ClusterView before, CommandSource source) {
    if (source.access() == CommandSource.Access.CONFINED) {
      close();
    } else if (!command.equals("undo")) {
      cluster.settleOwnEvents();
      push(new Change(command, line.strip(), before, cluster.view()));
    }
  }

  private synchronized void push(Change change) {
    changes.addLast(change);
    if (changes.size() > KEPT) {
      changes.removeFirst();
    }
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
