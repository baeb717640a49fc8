package sandstore.lab.view;

import com.google.common.collect.ImmutableList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import sandstore.lab.topology.Needs;
import sandstore.wire.settings.TopologyFeature;

/**
 * The numbers that screens show about a node, each with its label on each {@link Screen}. A new
 * constant with one label appears on all of them. The role, the term and the conditions have their
 * own places, and are not listed here.
 */
@SuppressWarnings("ImmutableEnumChecker") // the functions have no state
public enum NodeFact {
  @Needs(TopologyFeature.LOG)
  FIRST_INDEX("firstIndex", NodeView::firstIndex, ""),
  @Needs(TopologyFeature.LOG)
  LAST_INDEX("lastIndex", NodeView::lastIndex, "", "last", "log ends at", "log up to", "log"),
  @Needs(TopologyFeature.LOG)
  COMMIT_INDEX(
      "commitIndex",
      NodeView::commitIndex,
      "committed",
      "commit",
      "committed",
      "committed",
      "commit"),
  @Needs(TopologyFeature.LOG)
  APPLIED_INDEX(
      "appliedIndex", NodeView::appliedIndex, "applied", "applied", "applied", "applied", ""),
  @Needs(TopologyFeature.LOG)
  SNAPSHOT_INDEX("snapshotIndex", NodeView::snapshotIndex, ""),
  @Needs(TopologyFeature.CHUNKS)
  CHUNKS("chunks", NodeView::chunks, ""),
  @Needs(TopologyFeature.CHUNKS)
  CHUNK_BYTES("chunkBytes", NodeView::chunkBytes, ""),
  @Needs(TopologyFeature.QUORUMS)
  KEYS("keys", node -> RingState.totals(node).getKeys(), "keys"),
  @Needs(TopologyFeature.QUORUMS)
  TOMBSTONES("tombstones", node -> RingState.totals(node).getTombstones(), "tombstones"),
  @Needs(TopologyFeature.QUORUMS)
  HINTS("hints", RingState::hints, "hints");

  /** The places that list facts, in the order of the labels. */
  public enum Screen {
    /** A node's line in {@code status}. */
    STATUS,
    /** The columns of the view {@code overview}. */
    TABLE,
    /** The details of a selected node in the first view. */
    SELECTION,
    /** The sentences of {@code describe}. */
    DESCRIPTION,
    /** A node's box on the web page. */
    PAGE
  }

  private final String field;
  private final ToLongFunction<NodeView> value;
  private final ImmutableList<String> labels;

  /**
   * @param labels one for all screens, or one for each. An empty label leaves the fact out
   */
  NodeFact(String field, ToLongFunction<NodeView> value, String... labels) {
    this.field = field;
    this.value = value;
    this.labels = ImmutableList.copyOf(labels);
  }

  /** Its name in the frames of the web page. */
  public String field() {
    return field;
  }

  /** What this node has last reported. */
  public long of(NodeView node) {
    return value.applyAsLong(node);
  }

  /** Empty if the screen does not list this fact. */
  public String label(Screen screen) {
    return labels.get(labels.size() == 1 ? 0 : List.of(Screen.values()).indexOf(screen));
  }

  /** The facts that the nodes of this topology have. Before it is known, those of a log. */
  public static List<NodeFact> of(ClusterView view) {
    return view.usualGate().allowed(List.of(values()));
  }

  /** The facts that a screen lists. */
  public static List<NodeFact> on(Screen screen, ClusterView view) {
    return of(view).stream().filter(fact -> !fact.label(screen).isEmpty()).toList();
  }

  /**
   * The same with the values of a node: {@code log 7, commit 5}. Empty for a replica that has not
   * counted its keys, such as one in quarantine.
   */
  public static String text(Screen screen, ClusterView view, NodeView node, String separator) {
    if (view.has(TopologyFeature.QUORUMS) && !node.state().getReplica().hasTotals()) {
      return "";
    }
    return on(screen, view).stream()
        .map(fact -> fact.label(screen) + " " + fact.of(node))
        .collect(Collectors.joining(separator));
  }
}
