// SPDX-License-Identifier: Apache-2.0
/**
 * Parts: five small decisions of the store that a learner's program can take.
 *
 * <p>Each decision has a pure interface, such as {@code PlacementPolicy} or {@link RetryPause}, and
 * the store calls only that. One implementation is the built-in rule. Another one asks a {@link
 * PartAdvisor}, and uses the built-in rule if there is no answer. The program runs beside the lab,
 * which checks each answer. A node never starts it, and no decision is part of the state machine:
 * the choices enter the log as data.
 *
 * <p>{@link LineProgram} exchanges lines with such a program, and also with a learner's Raft.
 */
@NullMarked
package sandstore.wire.part;

import org.jspecify.annotations.NullMarked;
