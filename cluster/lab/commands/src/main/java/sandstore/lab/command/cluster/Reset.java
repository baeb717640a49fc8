package sandstore.lab.command.cluster;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.io.IOException;
import picocli.CommandLine.Command;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.reply.ResultKind;

@AutoService(LabCommand.class)
@Rights(destructive = true)
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "reset",
    headerHeading = "Cluster",
    description =
        "Deletes the data of a cluster that is down, but no other files in the lab's home.",
    footer = {"  reset", "  up replicated"})
public final class Reset implements ImmediateCommand {

  @ResultKind("reset")
  record Emptied() {}

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    context.lab().lifecycle().reset();
    context.result(new Emptied(), "the lab is empty; up starts a new cluster");
  }
}
