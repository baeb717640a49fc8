// SPDX-License-Identifier: Apache-2.0
/**
 * The web page of {@code serve web}, and replays as one HTML file.
 *
 * <p>{@code FrameWriter} folds events as the terminal does, and writes each change as a frame: a
 * line of JSON with a merge patch. {@code FrameHistory} keeps the frames in segments; each begins
 * with the whole state. The page only merges patches and draws. It gets live frames from {@code
 * PageFeed}, and earlier ones segment by segment. A replay is the same page with its segments
 * inside.
 *
 * <p>The page offers the actions of {@link sandstore.shell.view.action}, as the terminal does. Live
 * frames have the general ones; for those on a node or another object, the page asks {@code
 * PageActions}.
 *
 * <p>The page is in the resources of this package. It has no build step and no library, and it
 * never turns text into HTML.
 */
@NullMarked
package sandstore.shell.web;

import org.jspecify.annotations.NullMarked;
