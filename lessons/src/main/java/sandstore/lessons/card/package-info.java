// SPDX-License-Identifier: Apache-2.0
/**
 * Turns the parts of a lesson into cards. Nothing here runs a command or reads a cluster.
 *
 * <p>{@link sandstore.lessons.card.CardLines} lays a card out, and so defines whether it fits.
 * {@link sandstore.lessons.card.CardSplitter} makes cards of some parts, and splits what is too
 * long. The size is always that of a terminal of 80x24, so all interfaces show the same cards. The
 * engine adds what changes while a card is shown: ticks, suggestions and the picture.
 */
@NullMarked
package sandstore.lessons.card;

import org.jspecify.annotations.NullMarked;
