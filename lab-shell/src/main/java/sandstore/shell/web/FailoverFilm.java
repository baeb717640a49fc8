// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.shell.view.PageSection;
import sandstore.shell.view.PageState;

/**
 * Keeps the frames of one failover, for the first page of the site: the leader of a small, healthy
 * cluster dies, and another node wins. It only reads what the other sections have written, so it
 * must come after them. Not thread-safe.
 */
final class FailoverFilm implements PageSection {
  /** The sections that the row of nodes and the sequence diagram read. */
  private static final List<String> SECTIONS =
      List.of("cluster", "nodes", "story", "clock", "sequence");

  private static final int MAX_NODES = 5;
  private static final int MAX_SCENES = 200;

  /** In this time after its win, the leader reaches its followers. */
  private static final long AFTER_WIN_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

  private final List<Map<String, Map<String, Object>>> scenes = new ArrayList<>();
  private Optional<NodeView> oldLeader = Optional.empty();
  private Optional<Long> wonNanos = Optional.empty();
  private boolean over;

  @Override
  public void update(PageState state, ClusterView view, long nanos) {
    if (over) {
      return;
    }
    boolean failover =
        isUndisturbed(view) && onlyTheLeaderIsDead(view) && scenes.size() < MAX_SCENES;
    if (wonNanos.isPresent() && (!failover || nanos - wonNanos.get() > AFTER_WIN_NANOS)) {
      over = true;
    } else if (failover) {
      add(state);
      if (wonNanos.isEmpty() && view.leader().filter(NodeView::alive).isPresent()) {
        wonNanos = Optional.of(nanos);
      }
    } else {
      scenes.clear();
      oldLeader =
          view.leader()
              .filter(leader ->
                  isUndisturbed(view) && view.nodes().values().stream().allMatch(NodeView::alive));
      oldLeader.ifPresent(leader -> add(state));
    }
  }

  private static boolean isUndisturbed(ClusterView view) {
    return view.voters().size() > 1
        && view.nodes().size() <= MAX_NODES
        && view.clock().isNormal()
        && view.faults().isEmpty()
        && view.heldMessages().rules().isEmpty();
  }

  private boolean onlyTheLeaderIsDead(ClusterView view) {
    return oldLeader.isPresent()
        && view.nodeIds(node -> !node.alive()).equals(List.of(oldLeader.get().id()))
        && view.hasNode(oldLeader.get().id(), node -> node.process() == NodeView.Process.EXITED);
  }

  private void add(PageState state) {
    Map<String, Map<String, Object>> scene = new LinkedHashMap<>();
    for (String section : SECTIONS) {
      scene.put(section, new LinkedHashMap<>(state.whole().getOrDefault(section, Map.of())));
    }
    if (!scene.equals(Iterables.getLast(scenes, Map.of()))) {
      scenes.add(scene);
    }
  }

  /** The page's state before the death, and after each later change; empty without a failover. */
  List<Map<String, Map<String, Object>>> scenes() {
    return wonNanos.isPresent() ? List.copyOf(scenes) : List.of();
  }
}
