/**
 * Repair: keeps the wanted number of intact replicas of every chunk, while an intact replica
 * exists. Start with {@link sandstore.node.repair.RepairLeader}. {@link
 * sandstore.node.repair.RepairScheduler} connects it to threads, nodes and disks.
 *
 * <p><b>Finding differences.</b> The namespace lists the nodes of each chunk. Only a log entry
 * ({@code ReplaceReplicas}) changes that list, after a copy was made and verified. Each node
 * compares the list with its own disk ({@link sandstore.node.repair.ReplicaDifferences}): all
 * chunks after a start, later only those that change. It reports missing, damaged and unlisted
 * replicas to the leader, and repeats that until they are repaired. So a new leader has all reports
 * within seconds.
 *
 * <p><b>Planning.</b> {@link sandstore.node.repair.RepairPlanner} is a pure function. Its input is
 * one chunk, the reports about it, and the state of the nodes; its result is what to do. {@link
 * sandstore.node.repair.RepairQueue} puts the chunks with the fewest replicas first. The namespace
 * counts chunks by their set of nodes, so the leader looks at single chunks only if some need
 * repair ({@link sandstore.node.repair.ChunkSurvey}).
 *
 * <p><b>Grace period.</b> When a node goes away, its chunks count as under-replicated at once. But
 * the leader copies them only after the grace period, because most nodes come back, and copying a
 * terabyte for each restart would do more harm than good. HDFS and GFS do the same (Ghemawat et
 * al., SOSP 2003, section 4.3). Meanwhile the leader reports which nodes it waits for ({@link
 * sandstore.node.repair.GracePeriodReporter}).
 *
 * <p><b>Copying.</b> The leader ({@link sandstore.node.repair.ReplicationRepair}) sends a command
 * to the target node. That node reads the chunk from another node, checks every byte, and renames
 * the file to its final name only if it is what the metadata says ({@link
 * sandstore.node.repair.ReplicaFetcher}). Then the leader proposes the new list of nodes. One rate
 * limits all copies together.
 *
 * <p><b>Fragments.</b> A coded chunk lists one node for each fragment. {@link
 * sandstore.node.repair.FragmentPlanner} finds a free node for a missing one, and that node
 * computes it from k others ({@link sandstore.node.repair.FragmentRebuild}).
 *
 * <p><b>Zones.</b> A chunk also needs repair if a better placement would survive more zone failures
 * ({@link sandstore.wire.chunk.SafetyRule}), for example after a zone has returned.
 *
 * <p><b>Failures.</b> A chunk whose copy failed waits behind all others ({@link
 * sandstore.node.repair.FailedCopies}). The leader avoids the target only if the fault was the
 * target's. It reports the chunks that it cannot repair ({@link
 * sandstore.node.repair.ReplicationCount}).
 *
 * <p><b>Deleting</b> is the most dangerous part, so it has the most checks:
 *
 * <ul>
 *   <li>A chunk that no file has is deleted only after the log entry {@code MarkGarbage}.
 *   <li>A surplus replica is deleted only if the wanted number of other nodes have just read an
 *       intact replica, and the node's own namespace does not list it.
 *   <li>A node refuses deletions that are older than the newest one it has accepted ({@link
 *       sandstore.node.repair.FencingIndex}).
 *   <li>A damaged replica is deleted only after an intact one was verified.
 * </ul>
 *
 * <p>All three topologies use this code. In {@code replicated} the primary runs it, and during a
 * split brain both primaries do. In {@code basic} the single node only scrubs and collects garbage.
 */
@NullMarked
package sandstore.node.repair;

import org.jspecify.annotations.NullMarked;
