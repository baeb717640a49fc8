/**
 * What a node measures: calls of every service (number, duration, bytes, calls in progress), the
 * backlog of the log, disk and memory.
 *
 * <p>An interceptor ({@link sandstore.node.metrics.CallMeter}) counts every call. {@link
 * sandstore.node.metrics.Metrics} reads the counters when the lab asks for them.
 */
@NullMarked
package sandstore.node.metrics;

import org.jspecify.annotations.NullMarked;
