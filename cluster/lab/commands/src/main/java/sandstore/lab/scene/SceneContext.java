package sandstore.lab.scene;

/**
 * The base from which an act counts indexes and terms.
 *
 * @param index the last entry that all nodes had when the scene began
 * @param term the term of that entry, in which node1 was the leader
 * @param before the logs when the act begins
 */
record SceneContext(long index, long term, NodeLogs before) {}
