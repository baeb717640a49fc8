// SPDX-License-Identifier: Apache-2.0
/**
 * Pure functions for stepping through a cluster whose clock is stopped. {@link
 * sandstore.lab.step.NextSteps} lists what can happen next, for the command and for all screens.
 * {@link sandstore.lab.step.StepEffects} decides from the events whether a step is over, and {@link
 * sandstore.lab.step.StepSummary} describes it.
 */
@NullMarked
package sandstore.lab.step;

import org.jspecify.annotations.NullMarked;
