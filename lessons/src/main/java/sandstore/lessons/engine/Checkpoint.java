// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import sandstore.client.Call;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.health.QuorumState;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.SafetySetting;
import sandstore.proto.FileInfo;
import sandstore.proto.ListResponse;
import sandstore.proto.RepairSettings;
import sandstore.wire.StoreException;

/**
 * A state of a lesson's cluster that ordinary commands can bring back: which nodes run and lead,
 * the faults, and the files. It does not include terms and logs, which only grow.
 *
 * @param files all files and folders, by path
 */
record Checkpoint(
    LessonPlace place,
    ClusterView view,
    ClusterSpec spec,
    RepairSettings repair,
    SortedMap<String, FileInfo> files) {
  private static final int MAX_FILES = 2_000;
  private static final Duration LIST_TIMEOUT = Duration.ofSeconds(2);

  /**
   * Empty if the state depends on more than a checkpoint holds, such as a lagging log or a held
   * message.
   */
  static Optional<Checkpoint> take(Lab lab, Cluster cluster, LessonPlace place)
      throws InterruptedException {
    ClusterView view = cluster.view();
    boolean restorable =
        view.leaders().size() == 1
            && QuorumState.of(view).hasMajority()
            && view.nodes().values().stream()
                .allMatch(
                    node ->
                        node.alive()
                            || (node.process() == NodeView.Process.EXITED && !node.wiped()))
            && view.badLinks(rule -> rule.getCut() || rule.getLoss() > 0) == 0
            && view.heldMessages().held().isEmpty()
            && view.clock().isNormal()
            && SafetySetting.off(view).isEmpty()
            && view.siteState().lag().getChunks() == 0
            && !lab.jobs().running()
            && (view.operations().unknown() == 0 || cluster.client().openQuestions().isEmpty());
    return restorable
        ? listFiles(cluster)
            .map(
                files ->
                    new Checkpoint(
                        place, view, cluster.spec(), cluster.faults().repairSettings(), files))
        : Optional.empty();
  }

  /**
   * Lists the leader's files without an operation that checks could see. Empty if that fails, or if
   * they are too many.
   */
  static Optional<SortedMap<String, FileInfo>> listFiles(Cluster cluster)
      throws InterruptedException {
    SortedMap<String, FileInfo> files = new TreeMap<>();
    Call call = new Call(cluster.view().leader().map(NodeView::id), LIST_TIMEOUT, true);
    Deque<String> folders = new ArrayDeque<>(List.of("/"));
    try {
      while (!folders.isEmpty()) {
        ListResponse page = cluster.observer().list(folders.remove(), "", 0, call);
        if (page.getMore() || files.size() > MAX_FILES) {
          return Optional.empty();
        }
        page.getEntriesList().forEach(file -> files.put(file.getPath(), file));
        page.getEntriesList().stream()
            .filter(FileInfo::getFolder)
            .map(FileInfo::getPath)
            .forEach(folders::add);
      }
      return Optional.of(files);
    } catch (StoreException e) {
      return Optional.empty();
    }
  }

  /** Whether the cluster still has the same members and sites. */
  boolean fits(Cluster cluster) {
    ClusterView now = cluster.view();
    return spec.equals(cluster.spec())
        && view.nodes().keySet().equals(now.nodes().keySet())
        && view.voters().equals(now.voters());
  }

  /** Whether each of its files and folders is among these, unchanged. */
  boolean isPartOf(Map<String, FileInfo> intact) {
    return files.values().stream()
        .allMatch(
            file -> {
              FileInfo now = intact.get(file.getPath());
              return now != null
                  && now.getFolder() == file.getFolder()
                  && now.getPolicy().equals(file.getPolicy())
                  && now.getQuota().equals(file.getQuota())
                  && (file.getFolder() || now.getEtag() == file.getEtag());
            });
  }
}
