// SPDX-License-Identifier: Apache-2.0
package sandstore.node;

import sandstore.node.disk.Disk;

/**
 * What a node gets from the process that runs it. Tests replace it to run nodes inside their JVM.
 *
 * @param disk the innermost layer of the node's disk
 * @param pid the process id that the node reports
 * @param fatal ends the process; called when the node could break a guarantee if it continued
 */
record NodeRuntime(Disk disk, long pid, Runnable fatal) {}
