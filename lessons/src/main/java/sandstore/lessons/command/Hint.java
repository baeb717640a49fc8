package sandstore.lessons.command;

import static sandstore.lab.Allow.Caller.PAGE;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.reply.Reply;
import sandstore.lessons.engine.driver.LessonSession;

@AutoService(LabCommand.class)
@Rights
@Allow(to = PAGE)
@Command(
    name = "hint",
    headerHeading = "Lessons",
    description = "Shows the next hint for a lesson's task, or for an incident.",
    footer = {"  hint", "", "Related words: stuck, clue, tip."})
public final class Hint implements ImmediateCommand {
  @Override
  public void run(CommandContext context) throws InterruptedException {
    List<Reply> ofIncident = new ArrayList<>();
    if (!LessonSession.isUnfinished(context.lab())
        && context.run("incident hint", ofIncident::add).status() == 0) {
      ofIncident.forEach(context::reply);
    } else {
      LessonSession.in(context.lab()).hint(context);
    }
  }
}
