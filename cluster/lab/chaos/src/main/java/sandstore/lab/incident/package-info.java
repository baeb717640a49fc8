/**
 * On-call exercises: the lab injects a hidden fault, and the user must find it.
 *
 * <p>A seed chooses the incident and its place. {@link sandstore.lab.cluster.faults.HiddenFaults}
 * keeps the fault out of the status bar, events, recordings and replies until the incident ends.
 * The user sees only its effects, as in production. A visible workload runs meanwhile, because a
 * fault in an idle cluster has no effects.
 *
 * <p>An answer names the fault and its place, and cites events. The lab first checks that one of
 * the events supports the answer. This check does not depend on the real fault. Only then does the
 * lab check that the answer is right. So a guess without evidence reveals nothing, even if it is
 * right.
 *
 * <p>An incident is one class: it injects the fault, and recognises its evidence with a pure
 * function of an event.
 *
 * <p>Left out: several faults that hide each other, and intermittent faults. They would be the next
 * exercise after single faults.
 */
@NullMarked
package sandstore.lab.incident;

import org.jspecify.annotations.NullMarked;
