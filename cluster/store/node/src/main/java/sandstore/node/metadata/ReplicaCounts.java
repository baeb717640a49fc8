// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import java.util.List;
import java.util.Objects;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePMap;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ReplicaList;

/**
 * Counts the chunks of each distinct replica list. A million chunks on five nodes have at most
 * sixty lists of three. So sixty additions answer a question such as "how many chunks would have
 * fewer than three copies without node2?". Every operation updates the counts. They are derived,
 * and not hashed.
 */
public final class ReplicaCounts {
  static final ReplicaCounts NONE = new ReplicaCounts(HashTreePMap.empty(), TreePMap.empty(), 0);

  /**
   * Chunks that are on exactly these nodes.
   *
   * @param number stands for the list as long as any chunk is there
   * @param bytes that each of the nodes stores of all these chunks
   */
  private record Group(int number, ReplicaList list, long chunks, long bytes) {}

  private final HashPMap<ReplicaList, Integer> numbers;
  private final TreePMap<Integer, Group> groups;
  private final int nextNumber;

  private ReplicaCounts(
      HashPMap<ReplicaList, Integer> numbers, TreePMap<Integer, Group> groups, int nextNumber) {
    this.numbers = numbers;
    this.groups = groups;
    this.nextNumber = nextNumber;
  }

  ReplicaCounts plus(PlacedChunk chunk) {
    Integer known = numbers.get(chunk.list());
    if (known != null) {
      return counted(group(known), 1, chunk.bytesOnNode());
    }
    int number = nextNumber;
    while (groups.containsKey(number)) {
      number = (number + 1) & Integer.MAX_VALUE;
    }
    ReplicaList list = new ReplicaList(chunk.redundancy(), List.copyOf(chunk.replicas()));
    return new ReplicaCounts(
        numbers.plus(list, number),
        groups.plus(number, new Group(number, list, 1, chunk.bytesOnNode())),
        (number + 1) & Integer.MAX_VALUE);
  }

  ReplicaCounts minus(PlacedChunk chunk) {
    Group before = group(number(chunk));
    return before.chunks() > 1
        ? counted(before, -1, -chunk.bytesOnNode())
        : new ReplicaCounts(
            numbers.minus(before.list()), groups.minus(before.number()), nextNumber);
  }

  private ReplicaCounts counted(Group before, long chunks, long bytes) {
    Group now =
        new Group(before.number(), before.list(), before.chunks() + chunks, before.bytes() + bytes);
    return new ReplicaCounts(numbers, groups.plus(now.number(), now), nextNumber);
  }

  private Group group(int number) {
    return Objects.requireNonNull(groups.get(number), "no replica list has this number");
  }

  /** The number of the replica list of a chunk that is counted. */
  int number(PlacedChunk chunk) {
    return Objects.requireNonNull(numbers.get(chunk.list()), "no chunk has these replicas");
  }

  /** The list that has this number. */
  ReplicaList list(int number) {
    return group(number).list();
  }

  /** Chunks whose list satisfies the condition. */
  public long chunks(Predicate<ReplicaList> of) {
    long sum = 0;
    for (Group group : groups.values()) {
      sum += of.test(group.list()) ? group.chunks() : 0;
    }
    return sum;
  }

  /** The bytes of the chunks whose list satisfies the condition. Each chunk counts once. */
  public long chunkBytes(Predicate<ReplicaList> of) {
    return groups.values().stream()
        .filter(group -> of.test(group.list()))
        .mapToLong(group -> group.bytes() * group.list().redundancy().needed())
        .sum();
  }

  /** Passes each list to the action, with the number of its chunks. */
  public void forEach(ObjLongConsumer<ReplicaList> action) {
    groups.values().forEach(group -> action.accept(group.list(), group.chunks()));
  }

  /** Chunks of which a node has a listed copy or fragment. */
  public long chunksOn(NodeId node) {
    return chunks(list -> list.has(node));
  }

  /** The bytes of the copies and fragments that are listed on a node. */
  public long bytesOn(NodeId node) {
    return bytes(node::equals);
  }

  /** The bytes of the copies and fragments that are listed on some nodes. */
  public long bytes(Predicate<NodeId> on) {
    long sum = 0;
    for (Group group : groups.values()) {
      sum += group.list().count(on) * group.bytes();
    }
    return sum;
  }
}
