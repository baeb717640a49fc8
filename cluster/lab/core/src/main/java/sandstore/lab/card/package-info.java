// SPDX-License-Identifier: Apache-2.0
/**
 * One step of a lesson, a puzzle or a quiz, as a value.
 *
 * <p>A {@link sandstore.lab.card.Card} says what to show, and a {@link
 * sandstore.lab.card.CardPicture} says what the picture beside it needs. Neither has a layout, so
 * the terminal, the web page and an attached process draw the same value at any size. An interface
 * moves between cards by running the command lines that the card names.
 */
@NullMarked
package sandstore.lab.card;

import org.jspecify.annotations.NullMarked;
