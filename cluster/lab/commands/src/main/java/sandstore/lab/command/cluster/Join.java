// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.cluster;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.joined.JoinedCluster;
import sandstore.lab.command.shared.JoinedFields;
import sandstore.lab.consent.NamedProgram;
import sandstore.lab.consent.ProgramConsent;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.wire.NodeId;
import sandstore.wire.error.ErrorText;
import sandstore.wire.standalone.ClusterFile;

@AutoService(LabCommand.class)
@Rights
@Command(
    name = "join",
    headerHeading = "Cluster",
    description = "Connects the lab to a cluster that runs on other machines or in containers.",
    footer = {
      "The cluster file comes from lab deploy. To join when the lab starts, type lab --join FILE",
      "in a shell.",
      "Several labs can observe one cluster, but only one at a time can inject faults. Its faults",
      "end when that lab disconnects or crashes. The command down disconnects the lab, and the",
      "cluster continues to run.",
      "A cluster file can contain shell lines. Unless you have deployed it yourself, the lab shows",
      "them and asks once before it runs any.",
      "",
      "  join class/sandstore.cluster",
      "  join class"
    })
public final class Join implements ImmediateCommand {
  @Parameters(index = "0", paramLabel = "FILE", description = "a cluster file, or its folder")
  private String file = "";

  @Option(
      names = ProgramConsent.OPTION,
      description = "agree to the shell lines of the cluster file, without a question")
  private boolean runPrograms;

  /**
   * A cluster on other machines.
   *
   * @param leader empty if there is none
   */
  @ResultKind({"join", "init", "up"})
  record Joined(
      @JsonUnwrapped JoinedFields cluster, String topology, Set<NodeId> nodes, String leader) {}

  @Override
  public void run(CommandContext context) throws IOException, InterruptedException {
    context.requireRightToRunPrograms();
    open(context.agreeingIf(runPrograms), context.local(file));
    report(context, "join", "joined");
  }

  static void open(CommandContext context, Path path) throws InterruptedException {
    context.lab().lifecycle().requireDown();
    try {
      ClusterFile cluster = ClusterFile.read(path);
      context.consent().require(cluster.file().toString(), NamedProgram.inCluster(cluster));
      var unused =
          context
              .lab()
              .lifecycle()
              .join(
                  cluster,
                  (done, total, what) -> context.progress("join", done, total, "nodes", what));
    } catch (IOException e) {
      throw new UsageException(
          Style.sanitize(ErrorText.of(e)), "lab deploy writes a cluster file and its keys");
    }
  }

  /** Says who leads, and which nodes do not serve. */
  static void report(CommandContext context, String kind, String verb) {
    ClusterView view = context.view();
    JoinedCluster joined = context.cluster().joined().orElseThrow();
    String leader =
        joined.needsInit()
            ? Style.WARN.of("its nodes are empty") + "; init creates the cluster"
            : view.leader()
                .map(l -> Style.NODE.of(l.id()) + " is leader in term " + view.leaderTerm())
                .orElse(Style.WARN.of("no leader"));
    List<String> text =
        new ArrayList<>(List.of(verb + " " + context.spec().describe() + ": " + leader));
    view.nodes().values().stream()
        .filter(
            n -> !n.alive() && !(joined.needsInit() && n.process() == NodeView.Process.STARTING))
        .forEach(n ->
            text.add(
                Style.WARN.of(n.id() + " is " + n.process().name().toLowerCase(Locale.ROOT))
                    + (n.exitCause().isEmpty() ? "" : ": " + n.exitCause())));
    String name = view.leader().map(l -> l.id().name()).orElse("");
    context.result(
        kind,
        new Joined(JoinedFields.of(joined), view.topology(), view.nodes().keySet(), name),
        text);
  }
}
