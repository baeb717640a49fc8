// SPDX-License-Identifier: Apache-2.0

/**
 * Lessons on a real cluster.
 *
 * <p>A lesson is a Markdown file. It asks for a prediction, breaks something, and checks what
 * happened. Its code blocks are commands of the lab. A lesson can do nothing that its reader cannot
 * do at the prompt, so every lesson is also an example.
 *
 * <p>The packages, in the order of a lesson's life:
 *
 * <ul>
 *   <li>{@link sandstore.lessons.script} reads lesson files and finds errors in them.
 *   <li>{@link sandstore.lessons.page} lays out their Markdown, and {@link sandstore.lessons.card}
 *       splits it into cards.
 *   <li>{@link sandstore.lessons.catalog} lists the lessons and a learner's progress, and {@link
 *       sandstore.lessons.course} draws them as a map.
 *   <li>{@link sandstore.lessons.engine} plays lessons and evaluates their checks.
 *   <li>{@link sandstore.lessons.work} saves what a learner did.
 *   <li>{@link sandstore.lessons.review} asks missed questions again.
 *   <li>{@link sandstore.lessons.grade} grades the saved work again for a teacher.
 *   <li>{@link sandstore.lessons.command} has the commands.
 *   <li>{@link sandstore.lessons.assignment} makes homework with points of all these.
 * </ul>
 *
 * <p>{@link sandstore.lessons.drill}, {@link sandstore.lessons.exercise} and {@link
 * sandstore.lessons.ownraft} are practice without a lesson.
 *
 * <p>The lessons, and a page on how to write one, are in {@code
 * lessons/src/main/resources/lessons}.
 */
@NullMarked
package sandstore.lessons;

import org.jspecify.annotations.NullMarked;
