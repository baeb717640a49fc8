// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.process;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import sandstore.lab.CommandContext;
import sandstore.lab.FaultHistory;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.control.FaultPublisher;
import sandstore.lab.cluster.hosts.ProcessControl;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.wire.NodeId;

/** Takes back the newest command of the {@link FaultHistory}. */
@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ACTING_KEY, effect = Rights.Effect.FAULT)
@Command(
    name = "undo",
    headerHeading = "Processes",
    description = "Takes back your last fault, where that is possible.",
    footer = {
      "The command starts a killed node, resumes a paused one, or puts links, disks, clocks and",
      "unsafe switches back as they were. Type it again for the fault before that one.",
      "It does not turn back time: elections and writes that happened meanwhile remain. It cannot",
      "take back an election, a delivered or dropped message, or damage to data.",
      "In a lesson, retry restores the start of the whole task. For files, see help restore.",
      "",
      "  kill node2; undo",
      "  isolate leader; undo",
      "",
      "Related words: revert, rollback, oops, mistake."
    })
public final class Undo implements LabCommand {
  @Override
  public void run(CommandContext context) throws InterruptedException {
    FaultHistory.Change change =
        FaultHistory.of(context.cluster())
            .pop()
            .orElseThrow(
                () ->
                    new UsageException(
                        "you have made no fault that undo could take back",
                        "why lists what is wrong now; help restore is about files"));
    String line = Style.sanitize(change.line());
    List<String> text = new ArrayList<>();
    restoreRules(context, change, text);
    restoreProcesses(context, change, text);
    if (text.isEmpty()) {
      throw new UsageException(
          "undo cannot take back \"" + line + "\"; nothing was changed",
          (context.isInLesson() ? "retry restores the start of this task; " : "")
              + "another undo takes back the fault before it");
    }
    if (change.command().equals("powerloss")) {
      text.add("writes that were not forced to disk remain lost");
    }
    if (context.view().term() > change.before().term()) {
      text.add("the cluster has moved on to term " + context.view().term());
    }
    context.result(
        "undo",
        Map.of("line", change.line()),
        "took back \"" + line + "\": " + String.join("; ", text));
  }

  private static void restoreRules(
      CommandContext context, FaultHistory.Change change, List<String> text)
      throws InterruptedException {
    ClusterView before = change.before();
    ClusterView after = change.after();
    FaultPublisher faults = context.cluster().faults();
    if (differ(before.faults(), after.faults())) {
      faults.changeLinks(now -> reverted(now, before.faults(), after.faults()));
      text.add("the links are as before");
    }
    if (differ(before.nodeFaults(), after.nodeFaults())) {
      faults.changeNodes(now -> reverted(now, before.nodeFaults(), after.nodeFaults()));
      text.add("disks, clocks and switches are as before");
    }
    if (differ(before.heldMessages().rules(), after.heldMessages().rules())) {
      faults.changeHolds(
          now -> reverted(now, before.heldMessages().rules(), after.heldMessages().rules()));
      text.add("the rules that hold messages are as before");
    }
  }

  private static boolean differ(List<?> before, List<?> after) {
    return !Set.copyOf(before).equals(Set.copyOf(after));
  }

  /** Rules that the command did not touch stay as they are now. */
  private static <T> Collection<T> reverted(Collection<T> now, List<T> before, List<T> after) {
    return Stream.concat(
            now.stream().filter(rule -> before.contains(rule) || !after.contains(rule)),
            before.stream().filter(rule -> !after.contains(rule)))
        .distinct()
        .toList();
  }

  private static void restoreProcesses(
      CommandContext context, FaultHistory.Change change, List<String> text)
      throws InterruptedException {
    ProcessControl processes = context.cluster().processes();
    for (NodeView was : change.before().nodes().values()) {
      NodeId node = was.id();
      NodeView.Process caused = ProcessControl.state(change.after(), node);
      if (caused == was.process()
          || !context.view().hasNode(node, now -> now.process() == caused && !now.wiped())) {
        continue;
      }
      if (caused == NodeView.Process.EXITED) {
        context.cluster().start(node);
      }
      switch (was.process()) {
        case EXITED -> processes.kill(node);
        case PAUSED -> processes.pause(node);
        default -> {
          if (caused == NodeView.Process.PAUSED) {
            processes.resume(node);
          }
        }
      }
      context.changed("undo", node);
      text.add(
          node
              + switch (was.process()) {
                case EXITED -> " is dead again";
                case PAUSED -> " is paused again";
                default -> " runs again";
              });
    }
  }
}
