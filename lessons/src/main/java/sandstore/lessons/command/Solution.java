// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.command;

import static sandstore.lab.Allow.Caller.PAGE;

import com.google.auto.service.AutoService;
import picocli.CommandLine.Command;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lessons.engine.driver.LessonSession;

@AutoService(LabCommand.class)
@Rights
@Allow(to = PAGE)
@Command(
    name = "solution",
    headerHeading = "Lessons",
    description = "In the last task of a lesson: shows one way from the current state to the goal.",
    footer = {
      "The command only prints the solution, and does not run it. In other tasks, it shows the",
      "next hint.",
      "",
      "  solution"
    })
public final class Solution implements ImmediateCommand {
  @Override
  public void run(CommandContext context) throws InterruptedException {
    LessonSession.in(context.lab()).solution(context);
  }
}
