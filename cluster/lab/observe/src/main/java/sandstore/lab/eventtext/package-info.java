/**
 * Turns events into text: one sentence for each event, notices above the prompt, and tables of
 * logs, votes and placement. Nothing here uses a clock or I/O.
 *
 * <p>{@link sandstore.lab.eventtext.EventSentence} lists all sentences. A sentence says which node
 * did what, with numbers and units. Control characters in paths and causes are removed.
 *
 * <p>Most events are routine. {@link sandstore.lab.eventtext.EventNotifier} collects the others and
 * prints at most one line a second. {@link sandstore.lab.eventtext.Alarm} finds safety violations:
 * two leaders in a term, two primaries, a commit index that moves back.
 *
 * <p>The tables use few symbols, and each has an ASCII form, so screen readers and tests can read
 * them.
 */
@NullMarked
package sandstore.lab.eventtext;

import org.jspecify.annotations.NullMarked;
