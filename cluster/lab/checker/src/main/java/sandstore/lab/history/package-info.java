/**
 * Histories: the calls that clients made, and the answers that they got.
 *
 * <p>The checker sees only the history, not the nodes or their logs. It knows that client 3 read
 * {@code x} and later got {@code 7}. The read took effect at an unknown moment in between. So an
 * {@link sandstore.lab.history.Operation} is an interval.
 *
 * <p>An operation has one of four outcomes:
 *
 * <ul>
 *   <li>It took effect within its interval.
 *   <li>It did not happen. The checker ignores it.
 *   <li>The outcome is unknown. It may take effect at any later time, or never, so its interval has
 *       no end. Such an operation is <i>open</i>.
 *   <li>A compare-and-set found another value. It changed nothing, but it observed the key.
 * </ul>
 *
 * <p>All moments come from one monotonic order: the clock of one process, or the entries of a file.
 * The clocks of several machines are not exact enough. A client runs one operation at a time. After
 * an unknown outcome it continues under a new name, because the old operation may still run.
 *
 * <p>The package reads and writes four formats ({@link sandstore.lab.history.HistoryFormat}). It
 * does not trust a file: it limits size and nesting, evaluates nothing, and reports an error with
 * its line. Transactions over several keys need another checker, such as Elle.
 *
 * <p>Herlihy and Wing, "Linearizability: a correctness condition for concurrent objects" (1990).
 */
@NullMarked
package sandstore.lab.history;

import org.jspecify.annotations.NullMarked;
