/**
 * The commands {@code serve} and {@code s3}. One HTTP server has three interfaces: S3, a REST API
 * and metrics. Each has keys of its own. Nothing but the two commands is loaded before the first
 * {@code serve}.
 */
@NullMarked
package sandstore.lab.serve;

import org.jspecify.annotations.NullMarked;
