// SPDX-License-Identifier: Apache-2.0
/**
 * Runs the metadata of a real node on a learner's Raft. The store finds this package as a {@link
 * sandstore.node.topology.Topology}, and does not depend on it.
 *
 * <p>One thread gives the program its inputs. After each step it forces the saved state to disk,
 * and only then sends the messages. The program sees an id for each entry; the operation's bytes
 * travel beside the message. A read is an empty entry, so the program needs no rule for reads.
 *
 * <p>Left out: snapshots, membership changes and pre-votes. Each step passes the whole log to the
 * program, so the log has a limit.
 */
@NullMarked
package sandstore.ownraft.node;

import org.jspecify.annotations.NullMarked;
