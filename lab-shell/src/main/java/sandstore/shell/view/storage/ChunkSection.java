// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.storage;

import com.google.common.collect.Iterables;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.shell.view.PageSection;
import sandstore.shell.view.PageState;
import sandstore.wire.NodeId;

/** The placement of the newest chunks, for the web page. */
public final class ChunkSection implements PageSection {
  private static final int UPLOADS = 30;
  private static final int REMEMBERED = 1000;
  private static final int ROWS = 80;

  private final ChunkMap map = new ChunkMap();

  private List<NodeId> running = List.of();
  private boolean changed;

  @Override
  public void add(PageState state, LabEvent event, boolean listed) {
    if (map.add(event)) {
      changed = true;

      map.trim(REMEMBERED);
    }
  }

  @Override
  public void update(PageState state, ClusterView view, long nanos) {
    List<NodeId> now = view.nodeIds(NodeView::alive);
    if (!changed && now.equals(running)) {
      return;
    }
    changed = false;
    running = now;
    Map<ChunkMap.Upload, String> ids = new LinkedHashMap<>();
    Iterables.skip(map.uploads.entrySet(), Math.max(0, map.uploads.size() - UPLOADS))
        .forEach(upload -> ids.put(upload.getValue(), upload.getKey()));
    Map<String, Object> rows = new LinkedHashMap<>();
    for (ChunksView.Row row : Iterables.limit(ChunksView.rows(ids.keySet(), view), ROWS)) {
      Map<String, String> copies = new TreeMap<>();
      if (row.isPartial()) {
        view.nodes().keySet().forEach(node -> copies.put(node.name(), "?"));
      }
      row.chunk()
          .copies
          .forEach(
              (node, copy) ->
                  copies.put(
                      node,
                      copy == ChunkMap.Copy.STORED && !ChunksView.runs(view, node)
                          ? "x"
                          : row.sign(node, copy)));
      rows.put(
          ids.get(row.upload()) + "-" + row.first(),
          Map.of(
              "file",
              row.upload().path.isEmpty() ? "" : ChunksView.file(row.upload()),
              "old",
              row.upload().removed,
              "first",
              row.first(),
              "last",
              row.last(),
              "live",
              row.live(),
              "code",
              row.isCoded() ? row.amount() : "",
              "margin",
              row.margin(),
              "remark",
              row.remark(),
              "copies",
              copies));
    }
    state.replace("chunks", rows);
  }
}
