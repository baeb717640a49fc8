package sandstore.lessons.engine.driver;

import java.io.IOException;
import java.util.Optional;
import sandstore.lab.ClusterNeed;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.script.Lesson;

/**
 * The cluster of a lesson. The lesson starts it, and removes it at the end.
 *
 * @param leader the node that leads at the beginning; empty for any
 */
record LessonCluster(Lab lab, Lesson lesson, LearnerProgress progress, Optional<String> leader) {

  /**
   * @throws UsageException if the home holds a cluster that no lesson started, running or not
   */
  void refuseOthersClusters() {
    lab.cluster().ifPresent(LessonCluster::requireNeeds);
    Optional<String> stored = lab.lifecycle().storedId();
    if (stored.isPresent() && !stored.equals(progress.cluster())) {
      boolean up = lab.cluster().isPresent();
      throw new UsageException(
          (up ? "a cluster is up" : "the lab holds the data of a cluster")
              + ", and a lesson needs its own cluster",
          (up ? "down takes it down, reset" : "reset")
              + " removes its data; or keep it, and start the lab with --home DIR for lessons");
    }
  }

  /** Starts the lesson's usual cluster. It shows only progress and warnings. */
  void start(CommandContext context) throws InterruptedException {
    Optional<String> up = lesson.setup().up();
    if (up.isEmpty()) {
      return;
    }
    context.propagateFailure(
        context.run(
            up.get(),
            reply -> {
              if (context.json() || !(reply instanceof Reply.Result)) {
                context.reply(reply);
              }
            }));
    claim();
    if (leader.isPresent()) {
      context.propagateFailure(
          context.run("wait leader != '' within 30s; transfer " + leader.get(), reply -> {}));
    }
  }

  /** Records that a lesson has started the home's cluster, so that it may remove it. */
  void claim() {
    lab.lifecycle().storedId().ifPresent(progress::ownsCluster);
  }

  /** Takes the lesson's cluster down and removes its data. */
  void clear() throws InterruptedException, IOException {
    Optional<String> stored = lab.lifecycle().storedId();
    if (stored.isPresent() && stored.equals(progress.cluster())) {
      lab.cluster().ifPresent(LessonCluster::requireNeeds);
      if (lab.cluster().isPresent()) {
        lab.lifecycle().down();
      }
      lab.lifecycle().reset();
    }
  }

  private static void requireNeeds(Cluster cluster) {
    ClusterNeed.SOFAJRAFT.require(cluster, "a lesson");
    ClusterNeed.OWN_NODES.require(cluster, "a lesson");
  }
}
