package sandstore.node.metadata;

import static sandstore.node.metadata.Results.badRequest;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sandstore.proto.ChunkRef;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.ReplicaList;

/**
 * A chunk with its checksum and its replicas: the compact form of {@link ChunkRef}.
 *
 * @param length bytes after compression and before coding, 1..64 MiB
 * @param crc32c of all its bytes
 * @param replicas nodes that have acknowledged it, in chain order, distinct; none when all of them
 *     have left or lost it. For a coded chunk: the node of each fragment, or {@link NodeId#NONE}
 */
public record PlacedChunk(
    ChunkName name, int length, int crc32c, Redundancy redundancy, List<NodeId> replicas) {
  static final int MAX_REPLICAS = 32;

  /** Shared instances, so that a million chunks do not need a million node ids. */
  private static final NodeId[] BY_NUMBER =
      IntStream.rangeClosed(0, 64).mapToObj(NodeId::of).toArray(NodeId[]::new);

  private static final Map<String, NodeId> COMMON =
      Arrays.stream(BY_NUMBER)
          .skip(1)
          .collect(Collectors.toUnmodifiableMap(NodeId::name, node -> node));

  /**
   * @throws DefiniteFailure BAD_REQUEST when a part is out of range
   */
  static PlacedChunk of(ChunkRef ref) {
    if (ref.getReplicasCount() == 0) {
      throw badRequest("a chunk is on 1 to " + MAX_REPLICAS + " nodes, not 0");
    }
    if (ref.getLength() < 1 || ref.getLength() > ApplyCommitFile.MAX_CHUNK_SIZE) {
      throw badRequest(
          "a chunk has 1 byte to 64 MiB, not " + Long.toUnsignedString(ref.getLength()));
    }
    int copies = ref.getReplicasCount();
    if (copies > MAX_REPLICAS) {
      throw badRequest("a chunk is on 1 to " + MAX_REPLICAS + " nodes, not " + copies);
    }
    Redundancy redundancy = Redundancy.of(ref);
    if (ref.getId().getFragment() != 0 || (redundancy.isCoded() && copies != redundancy.nodes(0))) {
      throw badRequest("a coded chunk lists one node for each of its fragments");
    }
    List<NodeId> replicas = new ArrayList<>(copies);
    for (String name : ref.getReplicasList()) {
      NodeId node = name.isEmpty() && redundancy.isCoded() ? NodeId.NONE : node(name);
      if (!name.isEmpty() && replicas.contains(node)) {
        throw badRequest("a chunk names a node twice: " + ref.getReplicasList());
      }
      replicas.add(node);
    }
    return new PlacedChunk(
        ChunkName.of(ref.getId()),
        (int) ref.getLength(),
        ref.getCrc32C(),
        redundancy,
        List.copyOf(replicas));
  }

  /** The node with this number, without a new object if it is a common one. */
  static NodeId node(int number) {
    return number < BY_NUMBER.length && number > 0 ? BY_NUMBER[number] : NodeId.of(number);
  }

  /**
   * @throws DefiniteFailure BAD_REQUEST when no node has such a name
   */
  static NodeId node(String name) {
    NodeId common = COMMON.get(name);
    NodeId node = common == null ? new NodeId(name) : common;
    if (common == null && !node.isNode()) {
      throw badRequest("not the name of a node: '" + name + "'");
    }
    return node;
  }

  public ChunkRef toProto() {
    ChunkRef.Builder ref =
        ChunkRef.newBuilder().setId(name.toProto()).setLength(length).setCrc32C(crc32c);
    replicas.forEach(node -> ref.addReplicas(node.name()));
    return ref.setData(redundancy.data()).setParity(redundancy.parity()).build();
  }

  public ReplicaList list() {
    return new ReplicaList(redundancy, replicas);
  }

  /** The bytes of one copy or fragment. */
  public int bytesOnNode() {
    return redundancy.bytesOnNode(length);
  }

  /** The key of the fragment that is listed for this node; otherwise that of the whole chunk. */
  public ChunkKey keyOn(NodeId node) {
    return name.toKey().withFragment(redundancy.isCoded() ? replicas.indexOf(node) + 1 : 0);
  }

  /** Whether the node should have exactly this copy or fragment. */
  public boolean lists(NodeId node, ChunkKey key) {
    return replicas.contains(node)
        && key.fragment() == (redundancy.isCoded() ? replicas.indexOf(node) + 1 : 0);
  }

  /** The listed nodes, without the places of missing fragments. */
  public List<NodeId> nodes() {
    return replicas.stream().filter(node -> !node.equals(NodeId.NONE)).toList();
  }

  /** The same chunk without some nodes. The other fragments keep their positions. */
  PlacedChunk without(Set<NodeId> gone) {
    return on(
        redundancy.isCoded()
            ? replicas.stream().map(node -> gone.contains(node) ? NodeId.NONE : node).toList()
            : replicas.stream().filter(node -> !gone.contains(node)).toList());
  }

  /** The same bytes on other nodes. */
  PlacedChunk on(List<NodeId> nodes) {
    return new PlacedChunk(name, length, crc32c, redundancy, nodes);
  }

  /** Whether both have the same name, length and checksum. The replicas may differ. */
  boolean sameBytes(PlacedChunk other) {
    return name.equals(other.name) && length == other.length && crc32c == other.crc32c;
  }
}
