/**
 * The answers of {@code why}: a sentence, and the chain of events that supports it.
 *
 * <p>A question is a pure function of a timeline. So it works on a running cluster and on a
 * recording, at any moment of either. Every step of the chain is an event with an id. An answer
 * never guesses: if the lab did not see a cause, the answer says so.
 *
 * <p>Each kind of question is one class, found by {@link java.util.ServiceLoader}.
 *
 * <p>Left out: causes that no event names, such as a busy machine.
 */
@NullMarked
package sandstore.lab.explain;

import org.jspecify.annotations.NullMarked;
