/**
 * The views of what the nodes store: log entries ({@code LogView}) and chunks ({@code ChunksView}).
 *
 * <p>They read no disk and ask no node, so they also work on a recording. {@code EntryText} and
 * {@code ChunkMap} find the details in the saved events. If an entry or a chunk is older than those
 * events, the view says so.
 */
@NullMarked
package sandstore.shell.view.storage;

import org.jspecify.annotations.NullMarked;
