// SPDX-License-Identifier: Apache-2.0
/**
 * Decides whether a program may start that a file names, and not the user's own line.
 *
 * <p>Experiments, assignments and cluster files come from other people. Before one of them starts a
 * program, its command describes each as a {@link sandstore.lab.consent.NamedProgram}, and calls
 * {@link sandstore.lab.consent.ProgramConsent#require}. The program starts if the {@link
 * sandstore.lab.consent.ConsentStore} of the home knows it, or if the user agrees in a {@link
 * sandstore.lab.consent.ConsentDialog}.
 *
 * <p>A line that names a program itself, such as {@code part use}, is the user's consent. So is a
 * script that the user runs: it has the rights of the prompt, as a shell script has those of the
 * shell. Lessons and callers on the network can start no program, and are never asked.
 *
 * <p>Consent is no sandbox: it decides whether a program starts, not what the program can do.
 */
@NullMarked
package sandstore.lab.consent;

import org.jspecify.annotations.NullMarked;
