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
 * PageActions}. Each passes {@code action-gate.js}, which refuses it in the past and without a
 * connection.
 *
 * <p>A lesson of the site is the same page with a recording. {@code RecordedCards} notes the card
 * after each command of a solution or a wrong path. In the page, {@code recorded-task.js} walks
 * through these steps, and {@code progress.js} alone keeps what the reader has done.
 *
 * <p>The page is in the resources of this package. It has no build step and no library, and it
 * never turns text into HTML.
 */
@NullMarked
package sandstore.shell.web;

import org.jspecify.annotations.NullMarked;
