// SPDX-License-Identifier: Apache-2.0
/**
 * Pure functions for stepping through a cluster whose clock is stopped. {@link
 * sandstore.lab.step.NextSteps} lists what can happen next, for the command and for all screens.
 */
@NullMarked
package sandstore.lab.step;

import org.jspecify.annotations.NullMarked;
