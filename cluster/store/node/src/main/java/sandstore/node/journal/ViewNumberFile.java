package sandstore.node.journal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import sandstore.node.disk.Disk;
import sandstore.wire.NodeId;

/**
 * Stores the view number and the newest known {@link InSyncReplicas}. As in Viewstamped Replication
 * (Liskov and Cowling, 2012), view v belongs to node (v - 1) mod n, so two primaries never share a
 * view. Unlike there, a view change needs no votes.
 */
final class ViewNumberFile {
  private static final String FILE = "standing";

  private final Disk disk;
  private final Path file;
  private final List<NodeId> nodes;
  private InSyncReplicas current;

  /** Reads the file. Before the first view there is none, and all nodes are in sync. */
  ViewNumberFile(Disk disk, Path folder, List<NodeId> nodes) throws IOException {
    this.disk = disk;
    this.file = folder.resolve(FILE);
    this.nodes = nodes;
    this.current =
        disk.exists(file)
            ? parse(new String(disk.readAll(file), StandardCharsets.US_ASCII))
            : new InSyncReplicas(0, 0, nodes);
  }

  private static InSyncReplicas parse(String text) {
    String[] words = text.strip().split(" ");
    try {
      if (words.length < 3) {
        throw new IllegalArgumentException("too short");
      }
      return new InSyncReplicas(
          Long.parseLong(words[0]),
          Long.parseLong(words[1]),
          List.of(words).subList(2, words.length).stream().map(NodeId::new).toList());
    } catch (IllegalArgumentException e) {
      throw new QuarantinedException("meta", "the view file is damaged");
    }
  }

  InSyncReplicas current() {
    return current;
  }

  /** The primary of a view; {@code fallback} for view 0. */
  NodeId owner(long view, NodeId fallback) {
    return view == 0 ? fallback : nodes.get((int) ((view - 1) % nodes.size()));
  }

  /** The lowest view above {@code seen} that belongs to this node. */
  long nextFor(NodeId node, long seen) {
    long view = seen + 1;
    while (!owner(view, node).equals(node)) {
      view++;
    }
    return view;
  }

  /** Durable on return. */
  void enter(InSyncReplicas inSyncReplicas) throws IOException {
    StringBuilder text = new StringBuilder();
    text.append(inSyncReplicas.view()).append(' ').append(inSyncReplicas.change());
    inSyncReplicas.inSync().forEach(n -> text.append(' ').append(n.name()));
    disk.writeAtomically(file, text.append('\n').toString().getBytes(StandardCharsets.US_ASCII));
    current = inSyncReplicas;
  }
}
