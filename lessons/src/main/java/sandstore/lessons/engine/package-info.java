/**
 * Plays lessons and evaluates their checks.
 *
 * <p><b>Checks.</b> {@link sandstore.lessons.engine.CheckEvaluator} gets each event of the cluster
 * and the view after it. It returns which checks became true, and which predictions can be graded.
 * It looks at the state of the cluster, never at what the learner typed, so every way to the goal
 * counts. It keeps no past events: a check keeps only the counters of its {@code seen} calls.
 *
 * <p><b>A lesson with a learner.</b> {@code LessonSession} has one method for each command of the
 * learner. {@code LessonPosition} is the learner's place. {@code LessonPlayer} shows the parts of a
 * screen and types the lesson's lines; those can reach no local file outside of the {@code
 * LessonFolder}. {@code ScreenChecks} connects the screen to the cluster's events. {@code
 * LessonText} makes the lines above the prompt, {@code LessonCards} keeps the cards for the
 * picture, and {@code CardControls} adds what the reader can do with one. Each command line says
 * whether its interface draws cards; only then does the player pause after each.
 *
 * <p><b>A lesson without a learner.</b> {@code SolutionRun} types the solutions from the file. It
 * brings a new cluster to the place where a learner resumes. {@code lesson test} uses it, too: it
 * plays each solution and each wrong path on real clusters. Only there the time limit {@code
 * within} counts.
 */
@NullMarked
package sandstore.lessons.engine;

import org.jspecify.annotations.NullMarked;
