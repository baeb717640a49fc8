/**
 * The page {@code /metrics} for Prometheus. Each scrape asks all nodes at once. A value that is not
 * known is left out.
 */
@NullMarked
package sandstore.lab.serve.metrics;

import org.jspecify.annotations.NullMarked;
