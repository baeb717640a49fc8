package sandstore.lab.scene;

import java.util.Map;
import java.util.Objects;

/**
 * The base from which an act counts indexes and terms.
 *
 * @param index the last entry that all nodes had when the scene began
 * @param term the term of that entry, in which node1 was the leader
 * @param before the logs when the act begins
 * @param folders a free path for each name that the scene wants
 */
record SceneContext(long index, long term, NodeLogs before, Map<String, String> folders) {
  /** The free path for one of the scene's {@link Scene#folders}. */
  String folder(String wanted) {
    return Objects.requireNonNull(folders.get(wanted));
  }
}
