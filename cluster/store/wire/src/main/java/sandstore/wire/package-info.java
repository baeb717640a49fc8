/**
 * What both ends of a connection share: node ids, outcomes, the token, channels, and the link and
 * hold rules that channels apply.
 *
 * <p><b>Links.</b> A link is a directed pair of names, such as {@code node1 -> node2}. The client's
 * name is {@code client}. Each process keeps the {@link LinkRules} in a {@link LinkGate} and
 * applies them only to what it <em>sends</em>. One interceptor handles requests, another one
 * replies. So a one-way cut {@code A -> B} drops A's requests to B and A's replies to B, and
 * nothing else. The caller gets no error from the cut: it waits until its deadline.
 *
 * <p><b>Holds.</b> Before a message reaches its link, the sender may hold it ({@link HoldRules},
 * {@link MessageHolds}) for any time. The caller's timeout is paused meanwhile. When the lab
 * delivers the message, the current link rules apply. When the lab drops it, the caller's timeout
 * starts. When its rule is removed, the message is delivered.
 *
 * <p><b>The clock.</b> Deadlines, link delays and bandwidth count the time of {@link
 * sandstore.wire.clock}. While that clock is stopped or slow, each request and each reply is a held
 * message too, except for {@link RoutineTraffic}. It leaves when the clock runs normally, or after
 * its {@link MessageTravel} in slow motion. Calls on {@link Channels#free} always pass.
 *
 * <p><b>Names, not addresses.</b> {@link AddressBook} says where a node listens now. The lab sends
 * it with the link rules, in one versioned fault configuration. The system chooses the port when a
 * node starts, so two clusters never collide.
 *
 * <p><b>Outcomes.</b> An operation succeeds, did not happen and never will ({@link
 * DefiniteFailure}), or may have happened ({@link UnknownOutcome}). A gRPC trailer carries the
 * difference ({@link sandstore.wire.error}).
 *
 * <p><b>Fast paths.</b> Chunk bytes bypass gRPC on a data connection ({@link sandstore.wire.data}).
 * Small calls share one HTTP/2 stream, or on loopback a plain socket ({@link
 * sandstore.wire.multiplex}). Link and hold rules apply to both.
 *
 * <p><b>Authentication.</b> Every call carries the {@link Token} of the home and the name of the
 * receiver. On loopback that is all. A node listens on another address only with mutual TLS 1.3
 * ({@link Tls}, {@link TlsCredentials}). JRaft's messages use the same connections as all others.
 * {@link sandstore.wire.server} does the checks.
 *
 * <p><b>Left out.</b> The headers of a call and its cancellation pass a cut link, because HTTP/2
 * resets streams by itself. No handler runs before a message has passed.
 */
@NullMarked
package sandstore.wire;

import org.jspecify.annotations.NullMarked;
