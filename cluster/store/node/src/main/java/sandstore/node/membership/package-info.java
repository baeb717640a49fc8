/**
 * The members of the cluster, and each node's opinion of their health.
 *
 * <p><b>Failure detection.</b> In each pair of nodes, one sends a heartbeat three times within the
 * time to suspect, and the other replies. A node that gets no heartbeat sends its own. A peer is
 * {@code ALIVE} while any message from it arrives. By default, it is {@code SUSPECT} after one
 * election timeout of silence, and {@code DEAD} after three. {@link
 * sandstore.node.membership.FailureDetector} is pure; {@link sandstore.node.membership.Membership}
 * has the clock and the network.
 *
 * <p><b>Fewer heartbeats.</b> While Raft's heartbeats arrive, a leader and a follower exchange only
 * their state, every 1.5 seconds or so ({@code RaftTraffic}). Above five nodes, a learner exchanges
 * heartbeats only with the leader ({@code LeaderReport}).
 *
 * <p>The detector can be wrong. {@code StallDetector} reports one cause: a process did not run. A
 * one-way cut or a pause makes a healthy node look dead. Raft's safety does not depend on it, and
 * Raft has its own timers. The {@code replicated} topology uses it for failover, and can therefore
 * lose data.
 *
 * <p><b>Slow nodes.</b> A node can have a slow disk or link while its heartbeats are fast. {@link
 * sandstore.node.membership.SlowNodeDetector} finds such nodes from the latencies of clients. A put
 * avoids a slow node; repair does not.
 *
 * <p><b>Members and voters.</b> Raft's configuration says which nodes <em>vote</em>. The {@link
 * sandstore.node.metadata.MemberTable} says which nodes are <em>members</em>, get chunks and
 * heartbeats, and in which generation. The table is replicated, so all nodes agree on it and it
 * survives a change of leader. A joining node enters the table first and the configuration second.
 * A leaving node loses its vote first. So every voter is a member, and an interrupted change leaves
 * at most a member without a vote. A node's start settings count only for nodes that the table does
 * not list ({@code KnownNodes}). The lab's file of nodes only says which processes to start.
 *
 * <p><b>Lost state.</b> A wiped node has lost its votes and acknowledgements, so it begins a new
 * generation as a different Raft peer. A node cannot see that its data folder is an <em>old
 * copy</em>, so its peers check that. The leader logs what each node is known to have stored, at
 * most once in two seconds. A restarted node asks all peers to check it against that record before
 * it takes part. Each heartbeat repeats the check. Two cases are not detected:
 *
 * <ul>
 *   <li>An old folder is restored while all nodes that have the record are down.
 *   <li>The folder lacks only what came after the last record, the node was not started since, and
 *       the leader that remembered its acknowledgements is gone.
 * </ul>
 */
@NullMarked
package sandstore.node.membership;

import org.jspecify.annotations.NullMarked;
