/**
 * Replicates metadata with Raft. Only this package uses JRaft. The rest of the node sees {@link
 * sandstore.node.raft.RaftJournal}.
 *
 * <p><b>Division of work.</b> JRaft does elections, replication, commitment and membership. This
 * package provides the transport ({@code GrpcRpcFactory}, {@code PeerClient}, {@code PeerService}),
 * the storage ({@code RaftLogStorage}, {@code RaftMeta}, {@code Snapshots}) and the state machine
 * ({@code NamespaceStateMachine}). Every message and every write passes through these classes, so
 * they can report events without a change in JRaft.
 *
 * <p><b>Election timer.</b> In Raft, a heartbeat resets the timer. In JRaft it does not, so {@code
 * ElectionTimer} replaces that timer.
 *
 * <p><b>Threads.</b> A thread switch costs more than a small append. So the network thread handles
 * an AppendEntries and its reply if it needs no disk for that ({@code RecentEntries}). JRaft's log
 * thread writes and forces.
 *
 * <p><b>Durability.</b> A peer must never forget an acknowledged entry or a vote, even after {@code
 * kill -9} or disk corruption. All files have checksums, and a start compares them. The durable
 * index file gives the minimum length of the log and the minimum version of term and vote. The
 * entries give the minimum term. A compacted log requires its snapshot. If the files conflict, the
 * node does not join. If the disk fails, the node halts ({@code FailStop}).
 *
 * <p><b>Unknown outcomes.</b> JRaft's error codes do not show whether a failed operation may still
 * happen. {@code Proposal} decides that.
 *
 * <p><b>Entries over slow links.</b> A leader keeps only as many bytes on a link as pass well
 * within an election timeout ({@code TransferLimits}), so heartbeats get through. The data of a
 * larger AppendEntries goes ahead in pieces ({@code EntrySender}), and the follower joins them
 * ({@code StagedEntries}). JRaft sees one request and one reply.
 *
 * <p><b>Snapshots over slow links.</b> A transfer has no overall deadline. The leader repeats
 * InstallSnapshot while the follower fetches pieces ({@code PeerClient}). The follower answers the
 * newest request ({@code PeerService}). The pieces follow the same limits as those of entries
 * ({@code SnapshotCopy}).
 *
 * <p><b>Queries.</b> JRaft halts the node if it reads a missing or damaged entry, so queries use
 * {@code LogReader} instead.
 *
 * <p><b>Left out.</b> Pipelined replication: its traces are hard to follow. JRaft's handling of
 * closed connections: it can block a node for many seconds. JRaft's read leases: they are unsafe if
 * a process is paused. JRaft's admin commands: the lab has its own.
 */
@NullMarked
package sandstore.node.raft;

import org.jspecify.annotations.NullMarked;
