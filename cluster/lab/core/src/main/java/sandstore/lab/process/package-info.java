/**
 * Starts node processes, notices their exit, and ensures that none outlives the lab.
 *
 * <p>Four mechanisms end a node. Each covers a case in which the one before cannot act:
 *
 * <ol>
 *   <li>The lab stops it: SIGTERM, and SIGKILL after a while.
 *   <li>The node's standard input is a pipe that only the lab holds. When the lab dies, by kill -9
 *       even, the system closes the pipe; the node reads the end of its input and ends itself.
 *   <li>A paused node reads nothing. {@link sandstore.wire.program.Watchdog} is a shell that waits
 *       at a pipe of its own, and then kills whatever is recorded, paused or not.
 *   <li>If the watchdog was killed as well, the next lab on the same home reads the file {@code
 *       pids} ({@link sandstore.lab.process.OrphanReaper}).
 * </ol>
 *
 * <p>The system reuses process ids. So each record also has the start time, and a process is killed
 * only if both match, and if the record was written in this home and not copied into it.
 *
 * <p>Signals from the terminal (Ctrl-C, Ctrl-\, Ctrl-Z, hang-up) are for the lab only. A shell
 * ignores them and then starts the node by {@code exec}, so the node ignores them too. {@code
 * pause} uses SIGSTOP, which no process can ignore. A shell's {@code fg} sends SIGCONT to the lab's
 * whole process group. So nodes and the watchdog get sessions of their own, where the system has
 * {@code setsid}. In addition, the lab stops a paused node again within a second if any signal has
 * woken it.
 *
 * <p>This package knows only a node's main class, its files, and the line that reports its port.
 */
@NullMarked
package sandstore.lab.process;

import org.jspecify.annotations.NullMarked;
