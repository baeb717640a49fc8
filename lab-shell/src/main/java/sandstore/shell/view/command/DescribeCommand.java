package sandstore.shell.view.command;

import com.google.auto.service.AutoService;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.shell.view.Moment;
import sandstore.shell.view.View;
import sandstore.shell.view.ViewCatalog;

/** Any view in sentences. */
@AutoService(LabCommand.class)
@Command(
    name = "describe",
    headerHeading = "Looking",
    description = "Describes a view in sentences.",
    footer = {"  describe", "  describe log"})
/** Describes a view in sentences. */
public final class DescribeCommand implements LabCommand {
  @Parameters(
      paramLabel = "VIEW",
      arity = "0..1",
      defaultValue = "overview",
      description = "overview, log, messages, chunks, events, metrics")
  private String view = "overview";

  @Override
  public void run(CommandContext commandContext) {
    commandContext.cluster();
    View shown = ViewCatalog.named(view);
    Moment moment =
        Moment.live(commandContext.lab().timeline().orElse(Moment.NOTHING), System.nanoTime());
    List<String> lines = shown.describe(moment);
    commandContext.result("description", Map.of("view", view, "sentences", lines), lines);
  }
}
