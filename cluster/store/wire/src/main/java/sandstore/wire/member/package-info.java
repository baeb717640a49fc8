/**
 * How the members of a Raft cluster change, for the lab and for nodes alike. {@link
 * sandstore.wire.member.JoinProtocol} has the steps by which a new or wiped node joins. {@link
 * sandstore.wire.member.Voters} limits how many members vote.
 */
@NullMarked
package sandstore.wire.member;

import org.jspecify.annotations.NullMarked;
