package sandstore.wire.chunk;

import com.google.protobuf.ByteString;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.Manifest;
import sandstore.proto.PackedChunks;
import sandstore.proto.Places;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;

/** An immutable list view of packed chunks. It decodes a chunk on demand, in constant time. */
public final class PackedChunkList extends AbstractList<ChunkRef> implements RandomAccess {
  /** A message lists up to this many chunks unpacked, so that people can read it. */
  public static final int MAX_UNPACKED = 256;

  private static final int BYTES = 8;
  private static final int MAX_CODE = 0xFFFF;

  private final PackedChunks packed;
  private final ByteString chunks;
  private final int chunkSize;
  private final long length;

  /**
   * @param chunkSize the bytes of every chunk except the last
   * @param length the bytes of all chunks
   * @throws DefiniteFailure BAD_REQUEST if the parts are inconsistent
   */
  public PackedChunkList(PackedChunks packed, int chunkSize, long length) {
    this.packed = packed;
    this.chunks = packed.getChunks();
    this.chunkSize = chunkSize;
    this.length = length;
    int sources = packed.getUploadsCount();
    long count = chunks.size() / BYTES;
    if (chunks.size() % BYTES != 0
        || packed.getAttemptsCount() != sources
        || (packed.getShiftsCount() != 0 && packed.getShiftsCount() != sources)
        || (count == 0 ? length != 0 : length <= (count - 1) * chunkSize)
        || length > count * chunkSize
        || (packed.getStoredCount() != 0 && packed.getStoredCount() != count)) {
      throw damaged();
    }
    for (int i = 0; i < count; i++) {
      if (source(i) >= sources
          || places(i) >= packed.getPlacesCount()
          || chunkIndex(i) < 0
          || chunkIndex(i) >= ChunkKey.MAX_CHUNKS) {
        throw damaged();
      }
    }
  }

  private static DefiniteFailure damaged() {
    return new DefiniteFailure(
        Failure.Code.BAD_REQUEST, "the packed chunks do not fit each other, or the file's length");
  }

  @Override
  public int size() {
    return chunks.size() / BYTES;
  }

  @Override
  public ChunkRef get(int index) {
    String upload = HexFormat.of().toHexDigits(upload(index));
    var id =
        ChunkId.newBuilder()
            .setUpload(upload)
            .setIndex(chunkIndex(index))
            .setAttempt(attempt(index));
    var ref = ChunkRef.newBuilder().setId(id).setLength(length(index)).setCrc32C(crc32c(index));
    for (int node : nodes(index)) {
      ref.addReplicas(node == 0 ? "" : NodeId.of(node).name());
    }
    Redundancy redundancy = redundancy(index);
    ref.setData(redundancy.data()).setParity(redundancy.parity());
    ref.setPlain(length(index) == plainLength(index) ? 0 : plainLength(index));
    return ref.build();
  }

  public long upload(int index) {
    return packed.getUploads(source(index));
  }

  /** Returns the index in the id of the chunk at this position. They differ in a joined file. */
  public int chunkIndex(int position) {
    return packed.getShiftsCount() == 0 ? position : position - packed.getShifts(source(position));
  }

  public int attempt(int index) {
    return packed.getAttempts(source(index));
  }

  public Redundancy redundancy(int index) {
    Places places = packed.getPlaces(places(index));
    return Redundancy.of(places.getData(), places.getParity());
  }

  /** Returns the length of a chunk in bytes, after compression. */
  public int length(int index) {
    return packed.getStoredCount() == 0 ? plainLength(index) : packed.getStored(index);
  }

  private int plainLength(int index) {
    return index < size() - 1 ? chunkSize : (int) (length - (long) index * chunkSize);
  }

  public int crc32c(int index) {
    return (number(index * BYTES) << 16) | number(index * BYTES + 2);
  }

  /** Returns the numbers of the nodes that store a chunk; 0 for a missing fragment. */
  public List<Integer> nodes(int index) {
    return packed.getPlaces(places(index)).getNodesList();
  }

  private int source(int index) {
    return number(index * BYTES + 4);
  }

  private int places(int index) {
    return number(index * BYTES + 6);
  }

  private int number(int at) {
    return ((chunks.byteAt(at) & 0xFF) << 8) | (chunks.byteAt(at + 1) & 0xFF);
  }

  /** Returns the chunks of a message, whether it lists them plain or packed. */
  public static List<ChunkRef> plainOrPacked(
      List<ChunkRef> plain, PackedChunks packed, int chunkSize, long length) {
    return packed.getChunks().isEmpty() ? plain : new PackedChunkList(packed, chunkSize, length);
  }

  /** Returns the same manifest with a plain list of chunks. */
  public static Manifest unpacked(Manifest manifest) {
    FileInfo info = manifest.getInfo();
    return manifest.hasPacked()
        ? Manifest.newBuilder()
            .setInfo(info)
            .addAllChunks(
                new PackedChunkList(manifest.getPacked(), info.getChunkSize(), info.getLength()))
            .build()
        : manifest;
  }

  /** How many chunks a message lists. */
  public static int count(List<ChunkRef> plain, PackedChunks packed) {
    return plain.size() + packed.getChunks().size() / BYTES;
  }

  /**
   * @throws DefiniteFailure BAD_REQUEST if a node name is invalid
   * @throws IllegalArgumentException if a chunk id is invalid
   */
  public static PackedChunks pack(List<ChunkRef> chunks) {
    Packer packer = new Packer(chunks.size());
    for (ChunkRef chunk : chunks) {
      ChunkKey key = ChunkKey.of(chunk.getId());
      List<Integer> nodes = new ArrayList<>();
      for (String name : chunk.getReplicasList()) {
        int number = name.isEmpty() && chunk.getData() > 1 ? 0 : new NodeId(name).number();
        if (number < 0) {
          throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "not the name of a node: " + name);
        }
        nodes.add(number);
      }
      packer.add(
          HexFormat.fromHexDigitsToLong(key.upload()),
          key.index(),
          key.attempt(),
          chunk.getCrc32C(),
          Redundancy.of(chunk),
          nodes);
    }
    if (chunks.stream().anyMatch(chunk -> chunk.getPlain() != 0)) {
      chunks.forEach(chunk -> packer.addLength((int) chunk.getLength()));
    }
    return packer.build();
  }

  /** Packs chunks in file order. It numbers uploads and replica lists as they first occur. */
  public static final class Packer {
    private record Source(long upload, int attempt, int shift) {}

    private final Map<Source, Integer> sources = new LinkedHashMap<>();
    private final Map<Places, Integer> places = new LinkedHashMap<>();
    private final PackedChunks.Builder packed = PackedChunks.newBuilder();
    private byte[] chunks;
    private int at;

    public Packer(int count) {
      chunks = new byte[count * BYTES];
    }

    /**
     * @param nodes numbers, in chain order
     */
    public void add(
        long upload,
        int index,
        int attempt,
        int crc32c,
        Redundancy redundancy,
        List<Integer> nodes) {
      int shift = at / BYTES - index;
      if (at == chunks.length) {
        chunks = Arrays.copyOf(chunks, Math.max(BYTES, 2 * at));
      }
      put(crc32c >>> 16);
      put(crc32c);
      put(code(sources, new Source(upload, attempt, shift)));
      var list = Places.newBuilder().addAllNodes(nodes);
      put(code(places, list.setData(redundancy.data()).setParity(redundancy.parity()).build()));
    }

    /** Adds the length of the next chunk. If one chunk is compressed, call it for all. */
    public void addLength(int bytes) {
      packed.addStored(bytes);
    }

    private static <K> int code(Map<K, Integer> codes, K key) {
      int code = codes.computeIfAbsent(key, k -> codes.size());
      if (code > MAX_CODE) {
        throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "too many different lists of replicas");
      }
      return code;
    }

    private void put(int twoBytes) {
      chunks[at++] = (byte) (twoBytes >>> 8);
      chunks[at++] = (byte) twoBytes;
    }

    /** Call it once. */
    public PackedChunks build() {
      sources.keySet().forEach(s -> packed.addUploads(s.upload()).addAttempts(s.attempt()));
      if (sources.keySet().stream().anyMatch(s -> s.shift() != 0)) {
        sources.keySet().forEach(s -> packed.addShifts(s.shift()));
      }
      packed.addAllPlaces(places.keySet());
      return packed.setChunks(ByteString.copyFrom(chunks, 0, at)).build();
    }
  }
}
