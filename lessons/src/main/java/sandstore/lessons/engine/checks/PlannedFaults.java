// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.checks;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import sandstore.lab.syntax.Statement;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lessons.script.TypedLine;
import sandstore.proto.LinkRule;
import sandstore.wire.NodeId;

/**
 * What the steps of a task do to processes and links. It reads their lines, and runs nothing. Pure.
 */
final class PlannedFaults {
  private final ClusterView start;
  private final List<Statement> statements;
  private final Set<NodeId> stopped = new TreeSet<>();
  private final Set<NodeId> started = new TreeSet<>();
  private final Set<Set<String>> links = new HashSet<>();
  private int anyStopped;

  /** Words such as {@code leader} mean the nodes of the view {@code start}. */
  PlannedFaults(List<String> lines, ClusterView start) {
    this.start = start;
    this.statements =
        lines.stream().flatMap(line -> TypedLine.of(line).statements().stream()).toList();
    statements.forEach(this::read);
  }

  private void read(Statement statement) {
    String words = String.join(" ", statement.values());
    switch (statement.name()) {
      case "kill", "stop", "pause", "powerloss", "restart", "member" -> {
        stopped.addAll(nodes(words));
        anyStopped += words.matches("follower|any") ? 1 : 0;
      }
      case "start", "resume" -> started.addAll(nodes(words));
      case "recover" -> { // it restarts the survivors
        stopped.addAll(start.nodeIds(NodeView::alive));
        started.addAll(start.nodeIds(NodeView::alive));
      }
      case "isolate" -> addLinks(List.of(words, "all"));
      case "partition", "cut", "slow", "lose", "duplicate" ->
          addLinks(Splitter.onPattern("\\||<?->").splitToList(words));
      default -> {}
    }
    if (statement.name().equals("restart")) {
      started.addAll(nodes(words));
    }
  }

  private void addLinks(List<String> sides) {
    for (int i = 0; i < sides.size(); i++) {
      for (NodeId one : nodes(sides.get(i))) {
        nodes(String.join(" ", sides.subList(0, i)))
            .forEach(other -> links.add(Set.copyOf(List.of(one.name(), other.name()))));
      }
    }
  }

  private List<NodeId> nodes(String words) {
    List<NodeId> nodes = new ArrayList<>();
    for (String word : Splitter.onPattern("[ ,]+").omitEmptyStrings().split(words)) {
      if (word.matches("node[0-9]+|client|s3")) {
        nodes.add(new NodeId(word));
      }
      nodes.addAll(
          start.nodeIds(n ->
              word.equals("all")
                  || word.equals(n.zone())
                  || word.equals(n.leads() ? "leader" : "followers")));
    }
    return nodes;
  }

  /** The two ends of a rule's link, without a direction. */
  static Set<String> ends(LinkRule rule) {
    return Set.copyOf(List.of(rule.getFrom(), rule.getTo()));
  }

  boolean stops(NodeId node) {
    return stopped.contains(node);
  }

  /** How many further nodes the steps stop, without naming them. */
  int anyStopped() {
    return anyStopped;
  }

  boolean starts(NodeId node) {
    return started.contains(node);
  }

  boolean disturbs(Set<String> link) {
    return links.contains(link);
  }

  boolean uses(String... names) {
    return !commands(names).isEmpty();
  }

  /** The different commands that have one of these names, each as a line. */
  List<String> commands(String... names) {
    return statements.stream()
        .filter(statement -> List.of(names).contains(statement.name()))
        .map(Statement::source)
        .distinct()
        .toList();
  }
}
