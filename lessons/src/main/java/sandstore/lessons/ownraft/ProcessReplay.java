// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import sandstore.lab.CommandContext;
import sandstore.lab.CompilerFlags;
import sandstore.lab.Lab;
import sandstore.lab.TrialFolder;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.cluster.StartMode;
import sandstore.lab.cluster.control.NodeEndpoints;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.ownraft.contract.ContractReader;
import sandstore.ownraft.contract.ContractWriter;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramInput;
import sandstore.ownraft.contract.ProgramState;
import sandstore.ownraft.contract.RaftProgram;
import sandstore.ownraft.search.FailedRun;
import sandstore.ownraft.search.RunScript;
import sandstore.proto.Failure;
import sandstore.proto.OwnRaftMessage;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.part.ProgramException;
import sandstore.wire.settings.OwnRaftSettings;
import sandstore.wire.settings.TopologyKind;

/**
 * Plays a saved run on real nodes, in a temporary home. Each node has its own program and disk, and
 * a restart is SIGKILL. The lab carries the messages, because a killed sender would lose those that
 * it holds.
 */
final class ProcessReplay implements RaftProgram {
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(30);

  private final CommandContext context;
  private final Cluster cluster;
  private final Path home;
  private int steps;

  private ProcessReplay(CommandContext context, Cluster cluster, Path home) {
    this.home = home;
    this.context = context;
    this.cluster = cluster;
  }

  /** Returns the failure that the nodes' own states show; empty if they show none. */
  static Optional<FailedRun> play(CommandContext context, RunScript script, OwnRaftSettings program)
      throws IOException, InterruptedException {
    try (TrialFolder folder = TrialFolder.create(context.lab().settings(), "raft");
        Lab lab = folder.startLab()) {
      context.progress("replay", 0, 0, "steps", "starting " + script.start().size() + " nodes");
      Cluster cluster =
          lab.lifecycle()
              .up(
                  ClusterSpec.withDefaults(TopologyKind.RAFT, script.start().size()),
                  NodeEndpoints.LOOPBACK,
                  CompilerFlags.DEFAULT,
                  StartMode.SCRIPTED,
                  Optional.of(program),
                  (done, total, what) -> {});
      context.note(
          cluster.view().running().stream()
              .map(node -> node.id() + " is process " + node.pid())
              .collect(Collectors.joining(", ")));
      ProcessReplay replay = new ProcessReplay(context, cluster, lab.home());
      for (HostedNode node :
          script.start().isEmpty() ? List.<HostedNode>of() : script.start().nodes()) {
        replay.begin(node);
      }
      return script.play(replay);
    }
  }

  /** Lets a node write its saved state to its disk. */
  private void begin(HostedNode node) throws InterruptedException {
    var unused =
        call(
            node.request(ProgramInput.RESTART),
            ContractWriter.answer(new Answer(node.state(), List.of())));
  }

  @Override
  public Answer step(Request request) throws InterruptedException {
    return call(request, ContractWriter.input(request.input()));
  }

  @Override
  public ProgramState restart(Request request) throws InterruptedException {
    NodeId node = new NodeId(request.node());
    cluster.processes().kill(node);
    cluster.start(node);
    context.note(
        "killed " + node + "; it is now process " + cluster.view().node(node).orElseThrow().pid());
    return call(request, "").state();
  }

  @Override
  public void kill(String node) throws InterruptedException {
    cluster.processes().kill(new NodeId(node));
  }

  /** Sends only the input. The node uses the state that it has stored itself. */
  private Answer call(Request request, String input) throws InterruptedException {
    context.progress("replay", ++steps, 0, "steps", "");
    var stub = cluster.calls().ownRaft(new NodeId(request.node()), STEP_TIMEOUT);
    try {
      return new ContractReader(request.node(), request.nodes())
          .answer(stub.step(OwnRaftMessage.newBuilder().setJson(input).build()).get().getJson());
    } catch (ExecutionException e) {
      List<String> crash = crashOf(request.node());
      if (!crash.isEmpty()) {
        throw new ProgramException(crash.get(0), crash.subList(1, crash.size()));
      }

      throw new DefiniteFailure(
          Failure.Code.UNREACHABLE,
          "the replay ended at step "
              + steps
              + ", because "
              + request.node()
              + " did not answer; exercise run raft shows the errors of the program",
          e);
    }
  }

  /** What the node saved about its program before it exited; empty if it saved nothing. */
  private List<String> crashOf(String node) {
    try {
      return Files.readAllLines(home.resolve(node).resolve("program-error.txt"));
    } catch (IOException e) {
      return List.of();
    }
  }
}
