// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.command;

import static sandstore.lab.Allow.Caller.PAGE;

import com.google.auto.service.AutoService;
import java.io.IOException;
import picocli.CommandLine.Command;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lessons.engine.driver.LessonSession;

/** Restores the start of the present task. */
@AutoService(LabCommand.class)
@Rights
@Allow(to = PAGE)
@Command(
    name = "retry",
    headerHeading = "Lessons",
    description =
        "In a lesson or puzzle: restores the start of the task, so that you can try again.",
    footer = {
      "The command removes your faults and can remove files that you wrote. Then it brings back",
      "the leader and the faults of the lesson. It keeps your answers, and prints no text again.",
      "It starts a new cluster only if the running one cannot be restored, for example after a wipe.",
      "To take back a single fault, type undo.",
      "",
      "  retry",
      "",
      "Related words: again, redo, rewind."
    })
public final class RetryCommand implements ImmediateCommand {
  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    LessonSession.in(context.lab()).retry(context);
  }
}
