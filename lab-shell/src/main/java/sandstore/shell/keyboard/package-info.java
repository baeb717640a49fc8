// SPDX-License-Identifier: Apache-2.0
/**
 * Reads what a terminal sends: keys, pasted text, the mouse, and replies to queries.
 *
 * <p>All of these share one stream of characters, and a slow connection can split it anywhere.
 * {@code InputDecoder} cuts the stream into tokens. The prompt and the views read from one {@link
 * sandstore.shell.keyboard.Keyboard}, so a reply that begins in a view and ends at the prompt is
 * still one token. {@link sandstore.shell.keyboard.TerminalKey} gives each special key its meaning
 * for both.
 */
@NullMarked
package sandstore.shell.keyboard;

import org.jspecify.annotations.NullMarked;
