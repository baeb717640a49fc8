// SPDX-License-Identifier: Apache-2.0
/**
 * {@code lab run}: tests a user's program against a temporary cluster with faults.
 *
 * <p>{@link sandstore.shell.run.SeedSearch} makes one {@code ProgramTrial} for each seed. A trial
 * starts a cluster, plays a {@code FaultScript} beside the {@code TestedProgram}, and reports the
 * requests. After a failure, {@code ScriptShrinker} repeats the trial with fewer faults.
 */
@NullMarked
package sandstore.shell.run;

import org.jspecify.annotations.NullMarked;
