// SPDX-License-Identifier: Apache-2.0
/**
 * The lab's side of {@linkplain sandstore.wire.part parts}. {@link PartHost} runs one program for
 * each part of a cluster, and loads it again when its file is saved. The lab's clients ask it
 * directly, and each node asks on a {@link NodeQuestions} stream. {@link PartContract} is the
 * guard: an answer that it refuses, like a crash or a timeout, ends the program and is reported,
 * and the built-in rule decides until the file is saved again.
 *
 * <p>Outside grading, a part runs with the user's permissions, so only the user can start one.
 */
@NullMarked
package sandstore.lab.part;

import org.jspecify.annotations.NullMarked;
