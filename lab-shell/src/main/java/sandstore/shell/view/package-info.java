/**
 * The live views of {@code watch}. This package says what a view is, and has what all views share.
 *
 * <p>A view is a pure function. {@link sandstore.shell.view.Moment} is the cluster at one point of
 * the event stream. {@code ViewOptions} is what the user has chosen. A {@code View} draws both on a
 * {@code Canvas}. So tests, {@code watch --once}, recordings, pictures and the terminal all show
 * the same. To go back in time is to draw another moment.
 *
 * <p>Views show only what was observed. Symbols and text show each state, and colours only repeat
 * it, so that the views also work without colours and in ASCII.
 *
 * <p>Each package uses only those above it:
 *
 * <ul>
 *   <li>{@code draw}: cells, signs and colours
 *   <li>{@code chart}: the painters of charts
 *   <li>this package
 *   <li>{@code events}, {@code storage}, {@code network}: the views. A new one goes into the
 *       package of its subject, with {@code @AutoService(View.class)}; {@code ViewCatalog} finds
 *       it.
 *   <li>{@code sequence}: the rows of the sequence diagram
 *   <li>{@code action}: what keys and clicks can do, here and on the web page
 *   <li>{@code combined}: the first view and the view {@code messages}, which use those rows
 *   <li>{@code screen}: bars, help, and a lesson around a view
 *   <li>{@code course}: the course map
 *   <li>{@code terminal}: the loop on a real terminal
 *   <li>{@code ownraft}: the failed runs and the puzzles of a learner's Raft
 *   <li>{@code command}: commands
 * </ul>
 */
@NullMarked
package sandstore.shell.view;

import org.jspecify.annotations.NullMarked;
