// SPDX-License-Identifier: Apache-2.0
/**
 * What the learner sees. {@link sandstore.lessons.engine.output.LessonCards} keeps the cards, and
 * {@link sandstore.lessons.engine.output.CardControls} adds what the present state allows. {@link
 * sandstore.lessons.engine.output.CardPrinter} prints a card where none is drawn.
 */
@NullMarked
package sandstore.lessons.engine.output;

import org.jspecify.annotations.NullMarked;
