package sandstore.node.metadata;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePMap;
import sandstore.wire.NodeId;

/**
 * Counts the chunks of each distinct replica list. A million chunks on five nodes have at most
 * sixty lists of three. So sixty additions answer a question such as "how many chunks would have
 * fewer than three copies without node2?". Every operation updates the counts. They are derived,
 * and not hashed.
 */
public final class ReplicaCounts {
  static final ReplicaCounts NONE = new ReplicaCounts(HashTreePMap.empty(), TreePMap.empty());

  /**
   * Chunks that have copies on exactly these nodes.
   *
   * @param number stands for the list of nodes as long as any chunk is there
   * @param nodes in chain order, distinct
   * @param bytes of all these chunks, each counted once
   */
  private record Group(int number, List<NodeId> nodes, long chunks, long bytes) {}

  private final HashPMap<List<NodeId>, Group> groups;
  private final TreePMap<Integer, List<NodeId>> byNumber;

  private ReplicaCounts(
      HashPMap<List<NodeId>, Group> groups, TreePMap<Integer, List<NodeId>> byNumber) {
    this.groups = groups;
    this.byNumber = byNumber;
  }

  ReplicaCounts plus(PlacedChunk chunk) {
    Group before = groups.get(chunk.replicas());
    if (before != null) {
      return counted(before, 1, chunk.length());
    }
    List<NodeId> nodes = List.copyOf(chunk.replicas());
    int number = byNumber.isEmpty() ? 0 : byNumber.lastKey() + 1;
    return new ReplicaCounts(
        groups.plus(nodes, new Group(number, nodes, 1, chunk.length())),
        byNumber.plus(number, nodes));
  }

  ReplicaCounts minus(PlacedChunk chunk) {
    Group before = group(chunk.replicas());
    return before.chunks() > 1
        ? counted(before, -1, -chunk.length())
        : new ReplicaCounts(groups.minus(before.nodes()), byNumber.minus(before.number()));
  }

  private ReplicaCounts counted(Group before, long chunks, long bytes) {
    Group now =
        new Group(
            before.number(), before.nodes(), before.chunks() + chunks, before.bytes() + bytes);
    return new ReplicaCounts(groups.plus(before.nodes(), now), byNumber);
  }

  private Group group(List<NodeId> nodes) {
    return Objects.requireNonNull(groups.get(nodes), "no chunk has these replicas");
  }

  /** The number of a replica list that is in use. */
  int number(List<NodeId> nodes) {
    return group(nodes).number();
  }

  /** The list that has this number. */
  List<NodeId> nodes(int number) {
    return Objects.requireNonNull(byNumber.get(number), "no replica list has this number");
  }

  /** Chunks whose list of nodes satisfies the condition. */
  public long chunks(Predicate<List<NodeId>> of) {
    long sum = 0;
    for (Group group : groups.values()) {
      sum += of.test(group.nodes()) ? group.chunks() : 0;
    }
    return sum;
  }

  /** Bytes of chunks whose list of nodes satisfies the condition, each chunk counted once. */
  public long bytes(Predicate<List<NodeId>> of) {
    long sum = 0;
    for (Group group : groups.values()) {
      sum += of.test(group.nodes()) ? group.bytes() : 0;
    }
    return sum;
  }

  /** Chunks that are listed as being on a node. */
  public long chunksOn(NodeId node) {
    return chunks(nodes -> nodes.contains(node));
  }

  /** The bytes of the chunks that are listed on a node. */
  public long bytesOn(NodeId node) {
    return bytes(nodes -> nodes.contains(node));
  }
}
