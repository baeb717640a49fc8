package sandstore.node.journal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import sandstore.node.disk.Disk;
import sandstore.wire.NodeId;
import sandstore.wire.failover.FailoverPolicy;
import sandstore.wire.failover.InSyncReplicas;

/**
 * Stores the view number, the newest known {@link InSyncReplicas}, and whether the node rejoins.
 */
final class ViewNumberFile {
  private static final String FILE = "standing";

  private final Disk disk;
  private final Path file;

  /** Exists while {@link FailoverPolicy#isRejoining}. */
  private final Path marker;

  private final FailoverPolicy policy;
  private InSyncReplicas current;

  /** Reads the file. Before the first view there is none, and all nodes are in sync. */
  ViewNumberFile(Disk disk, Path folder, FailoverPolicy policy) throws IOException {
    this.disk = disk;
    this.file = folder.resolve(FILE);
    this.marker = folder.resolve("rejoining");
    this.policy = policy;
    this.current =
        disk.exists(file)
            ? parse(new String(disk.readAll(file), StandardCharsets.US_ASCII))
            : new InSyncReplicas(0, 0, policy.nodes());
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

  /**
   * The view in which this node takes over. Logs are compared by index and view, so no view may be
   * used twice. A node that may have forgotten its views skips a random number of them: a fixed
   * number would lead to the same view after the next wipe.
   */
  long nextFor(NodeId node, long seen) {
    long skipped = disk.exists(marker) ? ThreadLocalRandom.current().nextLong(100, 9_000) : 0;
    return policy.nextView(node, seen + skipped);
  }

  /** Durable on return. */
  void enter(InSyncReplicas inSyncReplicas) throws IOException {
    boolean marked = disk.exists(marker);
    boolean rejoining = policy.isRejoining(marked || current.view() == 0, inSyncReplicas);
    if (rejoining && !marked) {
      disk.writeAtomically(marker, new byte[0]);
    }
    StringBuilder text = new StringBuilder();
    text.append(inSyncReplicas.view()).append(' ').append(inSyncReplicas.change());
    inSyncReplicas.inSync().forEach(n -> text.append(' ').append(n.name()));
    disk.writeAtomically(file, text.append('\n').toString().getBytes(StandardCharsets.US_ASCII));
    current = inSyncReplicas;
    if (marked && !rejoining) {
      disk.delete(marker);
    }
  }
}
