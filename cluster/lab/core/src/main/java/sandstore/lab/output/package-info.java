// SPDX-License-Identifier: Apache-2.0
/**
 * Writes the local files that a user asks for: downloads, exports, reports and the like.
 *
 * <p>{@link sandstore.lab.output.OutputFile} is the one rule for all of them. A command creates it
 * before its work, so that a refusal costs nothing, and writes it afterwards. An {@link
 * sandstore.lab.output.OutputKind} says which existing file the command may replace unasked. {@link
 * sandstore.lab.output.PathRedactor} removes the user's folders from a file that is handed on.
 *
 * <p>The files in the lab's home are not written here.
 */
@NullMarked
package sandstore.lab.output;

import org.jspecify.annotations.NullMarked;
