// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sandstore.lab.CommandContext;
import sandstore.lab.FaultHistory;
import sandstore.lab.cluster.hosts.ProcessControl;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.wire.NodeId;

/** Puts the processes back that one command has ended, started, paused or resumed. */
record ProcessRollback(CommandContext context, FaultHistory.Change change) {
  /**
   * Why some of the command's nodes cannot be put back, as clauses. Call it before {@link #run}.
   */
  List<String> obstacles() {
    return changedNodes().stream().flatMap(node -> obstacle(node).stream()).toList();
  }

  /** Returns the observed state of each node that was put back, as clauses. */
  List<String> run() throws InterruptedException {
    List<String> text = new ArrayList<>();
    for (NodeId node : changedNodes()) {
      if (obstacle(node).isEmpty()) {
        restore(node);
        context.changed("undo", node);
        text.add(node + describe(node));
      }
    }
    return text;
  }

  private List<NodeId> changedNodes() {
    ClusterView before = change.before().view();
    return change
        .after()
        .view()
        .nodeIds(node -> state(before, node.id()) != state(change.after().view(), node.id()));
  }

  private Optional<String> obstacle(NodeId node) {
    if (!context.cluster().nodes().contains(node)) {
      return Optional.of(node + " is no longer a member");
    }
    if (context.cluster().isWiped(node) || context.view().hasNode(node, NodeView::wiped)) {
      return Optional.of(node + " has been wiped or replaced since");
    }
    return state(context.view(), node) == state(change.after().view(), node)
        ? Optional.empty()
        : Optional.of("the state of " + node + " has changed since");
  }

  private void restore(NodeId node) throws InterruptedException {
    ProcessControl processes = context.cluster().processes();
    NodeView.Process now = state(context.view(), node);
    NodeView.Process wanted = state(change.before().view(), node);
    if (now == NodeView.Process.EXITED) {
      context.cluster().start(node);
    }
    if (wanted == NodeView.Process.EXITED) {
      processes.kill(node);
    } else if (wanted == NodeView.Process.PAUSED) {
      processes.pause(node);
    } else if (now == NodeView.Process.PAUSED) {
      processes.resume(node);
    }
  }

  private String describe(NodeId node) {
    return switch (ProcessControl.state(context.view(), node)) {
      case EXITED ->
          change.before().view().hasNode(node, NodeView::wiped)
              ? " is dead again, but keeps the data that it has received"
              : " is dead again";
      case PAUSED -> " is paused again";
      case RUNNING -> " runs again";
      case QUARANTINED -> " runs again, but is quarantined";
      case STARTING -> " is starting";
      case UNREACHABLE -> " is unreachable";
    };
  }

  /** No signal ends a quarantine, so a quarantined process counts as running. */
  private static NodeView.Process state(ClusterView view, NodeId node) {
    NodeView.Process state = ProcessControl.state(view, node);
    return switch (state) {
      case EXITED, PAUSED -> state;
      case STARTING, RUNNING, QUARANTINED, UNREACHABLE -> NodeView.Process.RUNNING;
    };
  }
}
