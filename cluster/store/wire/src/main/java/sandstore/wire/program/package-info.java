// SPDX-License-Identifier: Apache-2.0
/**
 * Starts the programs of learners, confines those that are graded, and ends them.
 *
 * <p>{@link ProgramLauncher} starts each part, each Raft, and each node that runs a learner's rule.
 * The program gets a session and a {@link Watchdog} of its own. So the terminal's signals do not
 * reach it, and its processes end with it, also if it or the lab has crashed.
 *
 * <p>A graded program also gets a {@link Confinement}, which Linux's {@link Landlock} enforces.
 * Landlock restricts a thread and all that this thread starts. A thread of the lab cannot do that
 * job, because {@link ProcessBuilder#start} may create pooled threads, which would keep the limits.
 * So a small JVM, {@link ConfinedStart}, restricts itself and then becomes the program.
 *
 * <p>The limits protect against careless programs. They do not bound memory, disk space or the
 * number of processes, and Landlock does not control the modes and times of files.
 */
@NullMarked
package sandstore.wire.program;

import org.jspecify.annotations.NullMarked;
