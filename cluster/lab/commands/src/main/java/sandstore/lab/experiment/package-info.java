// SPDX-License-Identifier: Apache-2.0
/**
 * Experiments: a script varies one or two settings, repeats a trial for each variant, and measures.
 *
 * <p>{@link ExperimentParser} reads the script, and {@link ExperimentCheck} finds its mistakes
 * before a node starts. {@link TrialSchedule} interleaves the variants. {@link ExperimentRun} plays
 * each trial on a {@link TrialCluster}, and {@link TrialJournal} stores its {@link TrialRecord} at
 * once, so that a later run can continue. The chart, the sentences, the CSV, the SVG and the page
 * are pure functions of an {@link ExperimentResult}.
 *
 * <p>A seed repeats the random faults and the order of the trials. It does not repeat the timing of
 * real processes, which is why trials are repeated at all.
 */
@NullMarked
package sandstore.lab.experiment;

import org.jspecify.annotations.NullMarked;
