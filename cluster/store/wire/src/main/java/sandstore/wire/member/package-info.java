/**
 * How the members of a Raft cluster change, for the lab and for nodes alike. {@link
 * sandstore.wire.member.JoinProtocol} has the steps by which a new or wiped node joins. {@link
 * sandstore.wire.member.Voters} limits how many members vote.
 *
 * <p>{@link sandstore.wire.member.NodeAbilities} says what a member can do now, and why not. {@link
 * sandstore.wire.member.WriteRule} says whether these members are enough for a write.
 */
@NullMarked
package sandstore.wire.member;

import org.jspecify.annotations.NullMarked;
