package sandstore.benchmarks.command;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.benchmarks.compare.Comparison;
import sandstore.benchmarks.compare.TaskFields;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.reply.ResultKind;

@AutoService(LabCommand.class)
@Rights
@Command(
    name = "compare",
    headerHeading = "Scripts",
    description = "Runs the same tasks on this store and on HDFS, and shows the ratios.",
    footer = {
      "The comparison starts its own cluster. This line downloads and starts HDFS, and runs compare:",
      "mvn -q -Phdfs -pl lab-shell/benchmarks/hdfs verify",
      "",
      "  compare --hdfs lab-shell/benchmarks/hdfs/target",
      "  compare --hdfs lab-shell/benchmarks/hdfs/target --times 9 put create"
    })
public final class Compare implements ImmediateCommand {
  @Option(
      names = "--hdfs",
      paramLabel = "FOLDER",
      required = true,
      description = "where Maven has built the driver of HDFS")
  private String hdfs = "";

  @Option(
      names = "--times",
      paramLabel = "N",
      converter = Quantities.AsCount.class,
      description = "pairs of runs for each task (${DEFAULT-VALUE})")
  private int times = 5;

  @Option(
      names = "--coded",
      description = "compare the code 3+2 on five nodes instead, also with two dead nodes")
  private boolean coded;

  @Option(
      names = "--warm-up",
      paramLabel = "DURATION",
      defaultValue = "5m",
      converter = Quantities.AsDuration.class,
      description = "the longest warm-up for each task (${DEFAULT-VALUE})")
  private Duration maxWarmUp = Duration.ZERO;

  @Parameters(
      paramLabel = "WORD",
      arity = "0..*",
      description = "only tasks with one of these words in their names: put, get, create, stat")
  private List<String> words = List.of();

  /**
   * @param promise what an acknowledgement guarantees in each store
   */
  @ResultKind("compare")
  record Compared(String promise, List<TaskFields> tasks) {}

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    context.requireRightToRunPrograms();
    Comparison.Table table =
        new Comparison(
                Figures.settings(context, "compare"),
                context.local(hdfs),
                times,
                maxWarmUp,
                context::note)
            .run(words, coded);
    context.result(new Compared(table.guarantees(), table.rows()), table.text());
  }
}
