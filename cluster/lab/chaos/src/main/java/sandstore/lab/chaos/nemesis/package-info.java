/**
 * Nemeses inject faults while clients work.
 *
 * <p>A {@link sandstore.lab.chaos.nemesis.Nemesis} draws faults. A fault has commands that begin
 * it, commands that end it, a duration, and an event that shows its effect. A nemesis uses only
 * commands that a user could type.
 *
 * <p>{@code SchedulePlanner} computes a {@link sandstore.lab.chaos.nemesis.Schedule} from a seed,
 * in advance. Placeholders stand for what is known only later: {@code {leader}} is the node that
 * leads when the fault begins, and it is the same node when the fault ends. A schedule can be saved
 * as JSON and replayed. The interleaving of threads and processes cannot be replayed.
 *
 * <p>{@code SchedulePlayer} plays the schedule. It extends a fault by some seconds if the fault has
 * had no effect yet: a node does not notice a full disk while a partition keeps writes away. If
 * there is still no effect, the player reports that, and the run does not pass. A test that breaks
 * nothing proves nothing.
 *
 * <p>A link fault may overlap a node fault. Two link faults never overlap, because healing one
 * would heal both.
 */
@NullMarked
package sandstore.lab.chaos.nemesis;

import org.jspecify.annotations.NullMarked;
