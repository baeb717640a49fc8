// SPDX-License-Identifier: Apache-2.0
/**
 * Faults between programs and the S3 server. The command {@code inject} adds rules to the lab's
 * fault configuration, under the name {@code s3}. So {@code status}, the views and {@code heal}
 * treat them as all other faults. Programs have the name {@code client} in link rules and holds.
 */
@NullMarked
package sandstore.lab.serve.edge;

import org.jspecify.annotations.NullMarked;
