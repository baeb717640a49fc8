/**
 * The command {@code check}, which judges whether a history is linearizable, and the files that it
 * reads and writes.
 */
@NullMarked
package sandstore.lab.command.history;

import org.jspecify.annotations.NullMarked;
