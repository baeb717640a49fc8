// SPDX-License-Identifier: Apache-2.0
package sandstore.client.internal.read;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import sandstore.client.internal.call.CallContext;
import sandstore.client.internal.transfer.ChunkBuffers;
import sandstore.client.internal.transfer.ClientResources;
import sandstore.proto.ChunkRef;
import sandstore.proto.Failure;
import sandstore.proto.ReplicaRequest.Reason;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.erasure.ErasureCoder;
import sandstore.wire.erasure.FragmentChecksums;
import sandstore.wire.erasure.FragmentChoices;

/**
 * Reads one piece of a coded chunk. A healthy read asks only for the data fragments, and computes
 * nothing. If one is late or gone, it reads the whole chunk from any k fragments. If the result has
 * a wrong checksum, one fragment is wrong, and it tries the other choices. Use an instance once.
 */
final class FragmentReader {
  private final ClientResources client;
  private final CallContext call;
  private final RelocationCheck relocation;
  private final Piece piece;
  private final ChunkRef chunk;
  private final Redundancy code;
  private final int length;
  private final FragmentDownloads downloads;
  private final Map<Integer, ByteBuffer> fragments = new HashMap<>();
  private final Map<Integer, Integer> checksums = new TreeMap<>();
  private final List<byte[]> borrowed = new ArrayList<>();
  private Reason nextReason = Reason.FRAGMENT;

  /**
   * @param failed nodes to ask last; the reader adds to them
   */
  FragmentReader(
      ClientResources client,
      CallContext call,
      Piece piece,
      Set<NodeId> failed,
      RelocationCheck relocation,
      ReadTrace trace) {
    this.client = client;
    this.call = call;
    this.relocation = relocation;
    this.piece = piece;
    chunk = piece.chunk();
    code = Redundancy.of(chunk);
    length = ChunkRefs.bytesOnNode(chunk);
    downloads = new FragmentDownloads(client, call, failed, new LinkedHashMap<>(), trace);
  }

  /**
   * Fills a buffer of {@link Piece#bufferBytes}, and returns the nodes that sent the bytes.
   *
   * @throws DefiniteFailure as {@link ReplicaReader#fetch}
   */
  List<NodeId> read(byte[] buffer) throws InterruptedException {
    try {
      if (piece.isWholeChunk()) {
        return readWhole(buffer);
      }
      List<FragmentDownloads.Part> parts = dataParts(buffer);
      if (isHealthy(parts)
          && new FragmentCheck(client.channels(), chunk).confirms(parts, call.deadline())
          && fetch(parts, code.parity()).size() == parts.size()) {
        return parts.stream().map(FragmentDownloads.Part::node).toList();
      }
      // Only the checksum of the whole chunk shows that computed bytes are right.
      byte[] whole = borrow(code.data() * length);
      List<NodeId> from = readWhole(whole);
      System.arraycopy(whole, (int) piece.offset(), buffer, 0, piece.length());
      return from;
    } finally {
      borrowed.forEach(ChunkBuffers::release);
    }
  }

  /** Whether the nodes of the parts, and enough nodes for a {@link FragmentCheck}, should reply. */
  private boolean isHealthy(List<FragmentDownloads.Part> parts) {
    Set<NodeId> suspects = downloads.suspects();
    Predicate<NodeId> usable = node -> !node.equals(NodeId.NONE) && !suspects.contains(node);
    return parts.stream().map(FragmentDownloads.Part::node).allMatch(usable)
        && nodes(ErasureCoder.range(1, code.data() + 1)).stream().filter(usable).count()
            >= code.data();
  }

  /** If a part does not arrive, the next requests replace it. */
  private Map<Integer, Integer> fetch(List<FragmentDownloads.Part> parts, int spare)
      throws InterruptedException {
    Map<Integer, Integer> arrived = downloads.fetch(parts, spare, nextReason);
    nextReason = arrived.size() < parts.size() ? Reason.FAILOVER : Reason.FRAGMENT;
    return arrived;
  }

  private byte[] borrow(int bytes) {
    byte[] buffer = ChunkBuffers.take(bytes);
    borrowed.add(buffer);
    return buffer;
  }

  private List<FragmentDownloads.Part> dataParts(byte[] buffer) {
    List<FragmentDownloads.Part> parts = new ArrayList<>();
    for (int done = 0; done < piece.length(); ) {
      long at = piece.offset() + done;
      int bytes = (int) Math.min(piece.length() - done, length - at % length);
      parts.add(
          new FragmentDownloads.Part(
              piece.fragment((int) (at / length) + 1, at % length, bytes),
              ByteBuffer.wrap(buffer, done, bytes)));
      done += bytes;
    }
    return parts;
  }

  private List<NodeId> readWhole(byte[] buffer) throws InterruptedException {
    ErasureCoder.range(1, code.data()).forEach(f -> fragments.put(f, place(buffer, f)));
    collect(code.data());
    if (checksums.size() < code.data()) {
      throw failure(
          code.describe(0)
              + " needs "
              + code.data()
              + " fragments, but "
              + checksums.size()
              + " could be read");
    }
    List<Integer> first = List.copyOf(checksums.keySet());
    if (decode(first, buffer) || !client.verifyChecksums().get()) {
      return nodes(first);
    }
    // A search overwrites the buffer, so the fragments need places of their own.
    fragments.replaceAll((f, bytes) ->
        f > code.data() ? bytes : ByteBuffer.allocate(length).put(bytes.duplicate()).flip());
    collect(chunk.getReplicasCount());
    for (List<Integer> choice : FragmentChoices.of(List.copyOf(checksums.keySet()), code.data())) {
      choice.stream()
          .filter(f -> f <= code.data())
          .forEach(f -> place(buffer, f).put(fragment(f).duplicate()));
      if (decode(choice, buffer)) {
        return nodes(choice);
      }
    }
    throw failure(
        "the chunk has a wrong checksum with every choice of %s of its %s readable fragments"
            .formatted(code.data(), checksums.size()));
  }

  private ByteBuffer place(byte[] buffer, int dataFragment) {
    return ByteBuffer.wrap(buffer, (dataFragment - 1) * length, length);
  }

  private ByteBuffer fragment(int number) {
    return fragments.computeIfAbsent(number, f -> ByteBuffer.wrap(borrow(length)));
  }

  /** Downloads fragments until it has so many, or no node is left to ask. */
  private void collect(int wanted) throws InterruptedException {
    for (int round = 0; round < ReadFailures.ROUNDS && checksums.size() < wanted; round++) {
      Set<NodeId> failed = downloads.suspects();
      Set<NodeId> silent = client.silent().current();
      List<Integer> left =
          ErasureCoder.range(1, chunk.getReplicasCount()).stream()
              .filter(this::isWorthAsking)
              .sorted(
                  Comparator.comparing((Integer f) -> silent.contains(node(f)))
                      .thenComparing(f -> failed.contains(node(f)))
                      .thenComparingInt(f -> client.rttMillis(node(f))))
              .toList();
      if (round > 1 && !left.isEmpty()) {
        call.deadline().pause(ReadFailures.PAUSE.multipliedBy(round));
      }
      while (checksums.size() < wanted && !left.isEmpty() && !call.deadline().passed()) {
        List<Integer> next = left.subList(0, Math.min(left.size(), wanted - checksums.size()));
        left = left.subList(next.size(), left.size());
        int spare =
            round > 0 ? 0 : (int) left.stream().filter(f -> !failed.contains(node(f))).count();
        var parts =
            next.stream()
                .map(f -> new FragmentDownloads.Part(piece.fragment(f, 0, length), fragment(f)));
        checksums.putAll(fetch(parts.toList(), spare));
      }
      if (checksums.size() < code.data()) {
        relocation.afterRound(round, piece, downloads.problems().values());
      }
    }
  }

  private boolean isWorthAsking(int fragment) {
    StoreException problem = downloads.problems().get(node(fragment));
    return !checksums.containsKey(fragment)
        && !node(fragment).equals(NodeId.NONE)
        && (problem == null || ReadFailures.isTransient(problem));
  }

  /** Computes the data that are not among the sources. Returns whether the chunk is right. */
  private boolean decode(List<Integer> sources, byte[] buffer) {
    List<Integer> missing =
        ErasureCoder.range(1, code.data()).stream().filter(f -> !sources.contains(f)).toList();
    if (!missing.isEmpty()) {
      new ErasureCoder(code, sources, missing)
          .compute(
              sources.stream().map(this::fragment).toList(),
              missing.stream().map(f -> place(buffer, f)).toList());
    }
    Map<Integer, Integer> data = new HashMap<>(checksums);
    data.keySet().removeIf(f -> f > code.data());
    missing.forEach(f -> data.put(f, Crc32c.of(place(buffer, f))));
    return FragmentChecksums.fit(chunk, data);
  }

  private NodeId node(int fragment) {
    return new NodeId(chunk.getReplicas(fragment - 1));
  }

  private List<NodeId> nodes(List<Integer> numbers) {
    return numbers.stream().map(this::node).toList();
  }

  private DefiniteFailure failure(String reason) {
    Map<NodeId, StoreException> problems = downloads.problems();
    Failure.Code why =
        call.deadline().passed() ? Failure.Code.TIMEOUT : ReadFailures.overallCode(problems);
    String details = problems.isEmpty() ? "" : " (" + ReadFailures.describe(problems) + ")";
    return new DefiniteFailure(
        ReadFailures.unreadable(piece, why, ": " + reason + details).build());
  }
}
