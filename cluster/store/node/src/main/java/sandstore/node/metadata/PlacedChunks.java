package sandstore.node.metadata;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;
import sandstore.proto.PackedChunks;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.PackedChunkList;

/** The packed chunks of a file version. Each access unpacks one chunk. */
final class PlacedChunks extends AbstractList<PlacedChunk> implements RandomAccess {
  private final PackedChunks packed;
  private final PackedChunkList list;

  PlacedChunks(PackedChunks packed, int chunkSize, long length) {
    this.packed = packed;
    this.list = new PackedChunkList(packed, chunkSize, length);
  }

  /** Packs the chunks of a file that has {@code length} bytes. */
  static PackedChunks pack(List<PlacedChunk> chunks, long length) {
    if (chunks instanceof PlacedChunks stored) {
      return stored.packed;
    }
    PackedChunkList.Packer packer = new PackedChunkList.Packer(chunks.size());
    long stored = 0;
    for (PlacedChunk chunk : chunks) {
      stored += chunk.length();
      List<Integer> nodes = new ArrayList<>(chunk.replicas().size());
      chunk.replicas().forEach(node -> nodes.add(Math.max(0, node.number())));
      packer.add(
          chunk.name().upload(),
          chunk.name().index(),
          chunk.name().attempt(),
          chunk.crc32c(),
          chunk.redundancy(),
          nodes);
    }
    if (stored < length) {
      chunks.forEach(chunk -> packer.addLength(chunk.length()));
    }
    return packer.build();
  }

  @Override
  public PlacedChunk get(int index) {
    List<Integer> numbers = list.nodes(index);
    NodeId[] nodes = new NodeId[numbers.size()];
    for (int i = 0; i < nodes.length; i++) {
      nodes[i] = numbers.get(i) == 0 ? NodeId.NONE : PlacedChunk.node(numbers.get(i));
    }
    return new PlacedChunk(
        new ChunkName(list.upload(index), list.chunkIndex(index), list.attempt(index)),
        list.length(index),
        list.crc32c(index),
        list.redundancy(index),
        List.of(nodes));
  }

  @Override
  public int size() {
    return list.size();
  }
}
