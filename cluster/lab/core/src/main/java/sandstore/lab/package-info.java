/**
 * The lab starts nodes, injects faults, and observes the result. User interfaces and lessons all
 * act through {@link sandstore.lab.Lab}. The lab knows a node only by its messages and by what the
 * operating system reports.
 *
 * <p><b>Commands.</b> {@link sandstore.lab.LocalLab} passes a line to {@code LineRunner}, which
 * parses it, finds the {@link sandstore.lab.LabCommand}, and runs it with a {@link
 * sandstore.lab.CommandContext}. The command acts on the {@link sandstore.lab.cluster.Cluster},
 * sends {@link sandstore.lab.reply.Reply replies}, and returns when the view shows the effect. It
 * succeeds (exit status 0), or throws {@link sandstore.wire.DefiniteFailure} (1), {@link
 * sandstore.lab.ExpectationFailedException} (1), {@link sandstore.lab.syntax.UsageException} (2,
 * nothing changed) or {@link sandstore.wire.UnknownOutcome} (3). {@link
 * sandstore.lab.ClusterLifecycle} starts and stops the cluster.
 *
 * <p><b>Events.</b> Each node streams its events. The lab adds its own about processes, faults and
 * its client. {@code EventFeed} puts them in one order and folds them into the {@link
 * sandstore.lab.view.ClusterView}. Views, conditions and recordings read nothing else.
 *
 * <p><b>Faults</b> and addresses form one versioned configuration, which {@code FaultPublisher}
 * sends to each node. The view shows which nodes have not applied it yet. The configuration also
 * lists which message kinds to hold. {@link sandstore.lab.cluster.faults.HeldMessages} delivers or
 * drops held messages. Removing a hold rule delivers its messages.
 *
 * <p><b>User interfaces</b> need only a {@link sandstore.lab.LabSession}. {@link
 * sandstore.lab.attach} implements it for a lab in another process, so two terminals can share a
 * cluster.
 *
 * <p><b>Left out.</b> A cluster cannot outlive its lab. A node exits when the lab's pipe to it
 * closes, so that no process is left behind. The data stays, and {@code up} continues with it.
 */
@NullMarked
package sandstore.lab;

import org.jspecify.annotations.NullMarked;
