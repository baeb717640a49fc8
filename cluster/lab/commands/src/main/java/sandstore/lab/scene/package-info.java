/**
 * Situations from papers, on the running Raft.
 *
 * <p>A figure in a paper shows logs, but not how they arose. A scene produces them with ordinary
 * commands such as {@code hold}, {@code elect} and {@code kill}, one act after another. After each
 * act, it checks every claim against the view, and marks those that do not hold.
 *
 * <p>A figure has absolute indexes and terms. A scene counts from the last entry that all nodes
 * have when it begins ({@code SceneContext}). So one scene can follow another on the same cluster.
 *
 * <p>A scene needs pace manual, where only commands start elections. Hold rules decide which
 * messages pass, and {@code held} shows them.
 *
 * <p>Left out: setting up a log by writing files. That would be faster, but would not show how Raft
 * gets there.
 */
@NullMarked
package sandstore.lab.scene;

import org.jspecify.annotations.NullMarked;
