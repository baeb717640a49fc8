// SPDX-License-Identifier: Apache-2.0
/**
 * A key-value store without a leader, after Dynamo (DeCandia and others, 2007).
 *
 * <p>The {@link sandstore.leaderless.HashRing} gives each key N replicas. Any node coordinates a
 * request: it asks all N, and answers after R or W of them. Two writes that have not seen each
 * other both stay, as {@link sandstore.leaderless.Siblings}. Three mechanisms bring a replica up to
 * date: read repair, hinted handoff, and anti-entropy with Merkle trees.
 *
 * <p>The {@link sandstore.leaderless.ValueLimits} apply to new writes, so a merged key can be
 * larger than a message. Its receiver fetches the values one by one, in {@code ValueTransfers}.
 *
 * <p>{@link sandstore.leaderless.ReplicaNode} is the entry. The package has no thread, clock,
 * socket or file: a {@link sandstore.leaderless.ReplicaHost} provides them. So a test can run the
 * same code in every order of its messages.
 *
 * <p>Left out: changes of the members, zones, and merging by the store (CRDTs).
 */
@NullMarked
package sandstore.leaderless;

import org.jspecify.annotations.NullMarked;
