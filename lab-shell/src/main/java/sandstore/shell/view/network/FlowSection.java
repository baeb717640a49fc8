package sandstore.shell.view.network;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.shell.view.PageSection;
import sandstore.shell.view.PageState;
import sandstore.shell.view.Selection;

/**
 * The ways of the latest chunks, for the web page: the same rows as in the terminal. Each item of
 * {@code flows} has its {@code file}, its cluster time {@code t}, a {@code sentence}, whether it is
 * {@code current} for its file, and its {@code lines}. A line without {@code from} has only words
 * beside the nodes.
 */
public final class FlowSection implements PageSection {
  private static final int KEPT = 16;

  /** Under load, the rows change faster than they can be read. */
  private static final long LOADED_PAUSE_NANOS = 250_000_000;

  private final ChunkTraffic traffic = new ChunkTraffic();
  private long shownChanges;
  private long shownNanos;
  private boolean loaded;

  @Override
  public void add(PageState state, LabEvent event, boolean listed) {
    traffic.add(event);
    loaded |= !listed;
  }

  @Override
  public void update(PageState state, ClusterView view, long nanos) {
    if (traffic.changes() == shownChanges || (loaded && nanos - shownNanos < LOADED_PAUSE_NANOS)) {
      return;
    }
    shownChanges = traffic.changes();
    shownNanos = nanos;
    loaded = false;
    Map<String, Object> flows = new LinkedHashMap<>();
    for (ChunkTraffic.Flow flow : Iterables.limit(Lists.reverse(traffic.flows(view)), KEPT)) {
      MessageRow row = flow.row();
      flows.put(
          Long.toString(((Selection.OfMessage) row.id()).order()),
          Map.of(
              "file",
              row.subject().file(),
              "t",
              state.millis(view.clock().clusterNanos(flow.nanos())),
              "current",
              flow.current(),
              "reply",
              row.subject().minor(),
              "label",
              row.label(),
              "sentence",
              row.sentence(),
              "lines",
              row.within(Integer.MAX_VALUE).stream().map(FlowSection::line).toList()));
    }
    state.replace("flows", flows);
  }

  private static Map<String, Object> line(MessageRow row) {
    Map<String, String> heads = new LinkedHashMap<>();
    row.heads().forEach((node, word) -> heads.put(node.name(), word));
    return Map.of(
        "label",
        row.label(),
        "tone",
        row.ink().name().toLowerCase(Locale.ROOT),
        "from",
        row.from().name(),
        "heads",
        heads);
  }
}
