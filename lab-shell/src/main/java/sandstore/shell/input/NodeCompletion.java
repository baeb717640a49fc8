package sandstore.shell.input;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;

/** Completes nodes: by name, zone or role. */
final class NodeCompletion {
  private static final List<String> BY_ROLE =
      List.of("leader", "follower", "followers", "any", "all");

  /** An end of links, but not a node. */
  private static final String CLIENT = "client";

  private NodeCompletion() {}

  /** The nodes, each with its role. */
  static List<CompletionOffer> nodes(ClusterView view) {
    return view.nodes().values().stream()
        .map(n -> CompletionOffer.of(n.id().name(), about(n)))
        .toList();
  }

  /**
   * Completes a list of nodes: after {@code node1,no} it offers {@code node1,node2}, but no node
   * that the command already has.
   */
  static List<CompletionOffer> next(ClusterView view, TypedWords words) {
    return next(all(view), words);
  }

  /** The same for the ends of links, which include the client. */
  static List<CompletionOffer> nextEnd(ClusterView view, TypedWords words) {
    List<CompletionOffer> ends = new ArrayList<>(all(view));
    if (!ends.isEmpty()) {
      ends.add(CompletionOffer.of(CLIENT));
      ends.add(CompletionOffer.of("s3", "the S3 server"));
    }
    return next(ends, words);
  }

  private static List<CompletionOffer> next(List<CompletionOffer> all, TypedWords words) {
    String current = words.current();
    String head = current.substring(0, current.lastIndexOf(',') + 1);
    Set<String> named = new HashSet<>();
    words.before().forEach(w -> named.addAll(List.of(w.split(","))));
    named.addAll(List.of(head.split(",")));
    return all.stream()
        .filter(o -> !named.contains(o.value()))
        .map(o -> new CompletionOffer(head + o.value(), o.value(), o.about(), true))
        .toList();
  }

  private static List<CompletionOffer> all(ClusterView view) {
    List<CompletionOffer> all = new ArrayList<>(nodes(view));
    if (all.isEmpty()) {
      return all;
    }
    BY_ROLE.forEach(r -> all.add(CompletionOffer.of(r)));
    Set<String> zones = new TreeSet<>();
    view.nodes().values().forEach(n -> zones.add(n.zone()));
    zones.remove("");
    zones.forEach(z -> all.add(CompletionOffer.of(z)));
    return all;
  }

  private static String about(NodeView node) {
    Enum<?> state = node.process() == NodeView.Process.RUNNING ? node.role() : node.process();
    return state.name().toLowerCase(Locale.ROOT);
  }
}
