/**
 * Workloads: clients that use the store, and record each request and its answer.
 *
 * <p>A {@link sandstore.lab.chaos.workload.Workload} chooses the next operation of a client. {@code
 * RunningWorkload} runs the clients. Each has its own thread and connections, so two clients can
 * follow two different leaders. {@code ClientActions} runs an operation, and records the outcome in
 * the {@link sandstore.lab.history.ClientLog}: it happened, it did not happen, or it is unknown.
 *
 * <p>A client can see some violations alone: bytes that no client wrote, two answers to one
 * request, an acknowledged file that is not listed. It reports them at once as a {@link
 * sandstore.lab.chaos.workload.ClientObservation}.
 *
 * <p><b>Values are unique</b>, which makes a history easy to check. A value is identified by its
 * SHA-256, so one bad byte gives a value that no client wrote. <b>Keys rotate</b> after at most 200
 * operations, and soon after an unknown outcome. An unknown write may take effect at any later
 * time, and the checker must try them all. For the same reason, at most eight clients share a
 * register.
 *
 * <p>Each workload has its own folder. Left out: operations by hand in that folder are in the
 * history too, but their bytes count as bytes that no client wrote.
 */
@NullMarked
package sandstore.lab.chaos.workload;

import org.jspecify.annotations.NullMarked;
