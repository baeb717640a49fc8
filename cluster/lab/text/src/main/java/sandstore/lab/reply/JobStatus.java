// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.reply;

import java.util.Optional;

/**
 * What a note says about a job.
 *
 * @param number from 1
 * @param result empty while the job runs
 */
public record JobStatus(int number, Optional<CommandResult> result) {}
