// SPDX-License-Identifier: Apache-2.0
/**
 * Load from users who give up and retry. A workload checks answers; this load shows how an overload
 * begins and ends.
 */
@NullMarked
package sandstore.lab.load;

import org.jspecify.annotations.NullMarked;
