// SPDX-License-Identifier: Apache-2.0
/**
 * Says which files are one program. {@link sandstore.lab.source.ProgramSources} states the rule,
 * and each command that runs, hashes, packs or grades a learner's program uses it.
 *
 * <p>The package reads source text, and runs no compiler: the lab must know a program's files
 * before the user agrees to run it, and on a machine that lacks its language. So it cannot see a
 * name that a program computes. A learner names such a file in a comment.
 */
@NullMarked
package sandstore.lab.source;

import org.jspecify.annotations.NullMarked;
