// SPDX-License-Identifier: Apache-2.0
/**
 * Finds the local files that a user names, as a shell and {@code cat} would find them.
 *
 * <p>{@link sandstore.lab.local.LocalPaths} resolves a name, and {@link
 * sandstore.lab.local.PatternSearch} expands a pattern. Commands use both through {@code
 * CommandContext.local}, which adds the limits of the caller.
 *
 * <p>A name on disk is bytes, and may not be text. So a file that was found in a folder stays a
 * {@code Path}: its {@code toString} is only for messages.
 */
@NullMarked
package sandstore.lab.local;

import org.jspecify.annotations.NullMarked;
