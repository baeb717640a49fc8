// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;

/**
 * The checkpoints of one cluster of a lesson. They end with the cluster. Only the thread of the
 * lesson's command uses them.
 */
final class Checkpoints implements AutoCloseable {
  private final NavigableMap<LessonPlace, Checkpoint> byPlace = new TreeMap<>(LessonPlace.ORDER);
  private boolean offPlan;

  static Checkpoints of(Cluster cluster) {
    return cluster.resource(Checkpoints.class, owner -> new Checkpoints());
  }

  /** Takes a checkpoint, if a cluster is up and its state allows one. */
  static void take(Lab lab, LessonPlace place) throws InterruptedException {
    Cluster cluster = lab.cluster().orElse(null);
    if (cluster != null && !of(cluster).offPlan && !of(cluster).byPlace.containsKey(place)) {
      Checkpoint.take(lab, cluster, place)
          .ifPresent(taken -> of(cluster).byPlace.put(place, taken));
    }
  }

  /**
   * From now on, the state is not the one that the lesson expects, so it is not worth restoring.
   */
  static void leavePlan(Lab lab) {
    lab.cluster().ifPresent(cluster -> of(cluster).offPlan = true);
  }

  /** Whether a cluster is up, and no earlier task has left it in an unexpected state. */
  static boolean isOnPlan(Lab lab) {
    return lab.cluster().filter(cluster -> !of(cluster).offPlan).isPresent();
  }

  /** The checkpoints up to this place, newest first. */
  List<Checkpoint> upTo(LessonPlace place) {
    return List.copyOf(byPlace.headMap(place, true).descendingMap().values());
  }

  /** Forgets the later checkpoints, because the cluster is back at this one. */
  void returnedTo(Checkpoint checkpoint) {
    byPlace.tailMap(checkpoint.place(), false).clear();
    offPlan = false;
  }

  @Override
  public void close() {}
}
