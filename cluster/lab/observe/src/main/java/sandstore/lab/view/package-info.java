/**
 * What the lab knows about the cluster: an immutable {@link sandstore.lab.view.ClusterView}, and
 * the {@link sandstore.lab.view.EventFold} that computes it from events.
 *
 * <p>The view holds what each node last reported. Two nodes can both believe that they lead, and
 * then the view shows both. The lab's own events add what only the lab can see: a process ended,
 * was paused or was resumed.
 *
 * <p>The fold is pure, and it takes events in the order in which the lab received them. So a
 * recording gives the same views again. A value that is not yet known after a fault is absent. A
 * condition that depends on it is unknown, and does not count as true.
 */
@NullMarked
package sandstore.lab.view;

import org.jspecify.annotations.NullMarked;
