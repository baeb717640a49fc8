// SPDX-License-Identifier: Apache-2.0
/**
 * Plays lessons and puzzles.
 *
 * <ul>
 *   <li>{@link sandstore.lessons.engine.machine} decides what happens next. It is pure.
 *   <li>{@link sandstore.lessons.engine.input} reads what learners type, and does tasks in their
 *       place.
 *   <li>{@link sandstore.lessons.engine.checks} turns the cluster's events into ticks and verdicts.
 *   <li>{@link sandstore.lessons.engine.output} makes the cards, and prints them at the prompt.
 *   <li>{@link sandstore.lessons.engine.driver} connects all these to the lab.
 *   <li>{@link sandstore.lessons.engine.trial} tests a lesson with a simulated learner.
 * </ul>
 *
 * <p>{@code cluster/docs/inside-the-lab.md} has a diagram of the states.
 */
@NullMarked
package sandstore.lessons.engine;

import org.jspecify.annotations.NullMarked;
