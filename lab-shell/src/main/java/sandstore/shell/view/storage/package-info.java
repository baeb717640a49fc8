// SPDX-License-Identifier: Apache-2.0
/**
 * The views of what the nodes store: log entries ({@code LogView}) and chunks ({@code ChunksView}).
 *
 * <p>{@code EntryRows} and {@code ChunkRows} make the rows that these views, the first view and the
 * web page draw. They begin with the lab's last survey of the nodes, and add the events since then.
 * They ask no node themselves, so they also work on a recording.
 */
@NullMarked
package sandstore.shell.view.storage;

import org.jspecify.annotations.NullMarked;
