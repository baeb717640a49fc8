// SPDX-License-Identifier: Apache-2.0
/**
 * The one account of the cluster's health. {@link sandstore.lab.health.Problems#of} computes the
 * problems of a view, and every command, screen and metric shows that list.
 *
 * <p>It works in two steps. First it finds the faults of single nodes and links, each with the
 * commands that end it. Then it finds their effects on the whole store, such as a missing majority
 * or unreadable chunks. An effect takes its causes and its remedy from the faults behind it.
 *
 * <p>A remedy works in the state for which it was computed. So a command that needs a leader is not
 * recommended until there is one. Everything here is pure, and knows only what events have
 * reported: damage that no node has detected is not a problem yet.
 */
package sandstore.lab.health;
