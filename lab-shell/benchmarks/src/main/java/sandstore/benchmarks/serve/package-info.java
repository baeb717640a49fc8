/** Measures the S3 server, beside a server that does no work and beside other S3 stores. */
@NullMarked
package sandstore.benchmarks.serve;

import org.jspecify.annotations.NullMarked;
