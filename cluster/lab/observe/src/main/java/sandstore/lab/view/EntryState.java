package sandstore.lab.view;

import java.util.Optional;

/**
 * The state of a log entry on one node. The command {@code log}, the views and the page draw it.
 */
public enum EntryState {
  COMMITTED("committed on"),
  WRITTEN("not known to be committed on"),
  REMOVED("struck out by"),
  COMPACTED("in the snapshot of");

  private final String meaning;

  EntryState(String meaning) {
    this.meaning = meaning;
  }

  /** The words before the names of the nodes. */
  public String meaning() {
    return meaning;
  }

  /**
   * Empty if the node has nothing at this index. Only events show that an entry was {@link
   * #REMOVED}.
   */
  public static Optional<EntryState> of(NodeView node, long index) {
    if (index < node.firstIndex()) {
      return index <= node.snapshotIndex() ? Optional.of(COMPACTED) : Optional.empty();
    }
    return index > node.lastIndex()
        ? Optional.empty()
        : Optional.of(index <= node.commitIndex() ? COMMITTED : WRITTEN);
  }
}
