// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import io.grpc.Context;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.proto.ChunkRef;
import sandstore.proto.Failure;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.erasure.ErasureCoder;
import sandstore.wire.erasure.FragmentChecksums;
import sandstore.wire.erasure.FragmentChoices;

/**
 * Computes one fragment from k others, as their bytes arrive. It computes the missing data
 * fragments, too, and accepts the result only if all data give the chunk's checksum. Otherwise one
 * source has wrong bytes, and it tries another choice of sources. Use an instance once.
 */
final class FragmentRebuild {
  private static final int STEP_BYTES = 256 << 10;

  private final Channels channels;
  private final ChunkRef chunk;
  private final int fragment;
  private final Redundancy code;
  private final int length;
  private final Map<Integer, StoreException> unreadable = new TreeMap<>();
  private long bytesRead;

  /** Receives the bytes of one try. It is closed in any case. */
  interface Target extends AutoCloseable {
    default void write(long offset, ByteBuffer bytes) {}

    /** The bytes were right. */
    default void finish() {}

    @Override
    default void close() {}
  }

  /**
   * @param crc32c of the fragment
   * @param from the nodes whose fragments gave it
   * @param bytesRead in all tries
   */
  record Rebuilt(int crc32c, List<String> from, long bytesRead) {}

  FragmentRebuild(Channels channels, ChunkRef chunk, int fragment) {
    this.channels = channels;
    this.chunk = chunk;
    this.fragment = fragment;
    this.code = Redundancy.of(chunk);
    this.length = ChunkRefs.bytesOnNode(chunk);
  }

  /**
   * @param from listed nodes, the best source first
   * @throws DefiniteFailure if no k of them give the chunk, or as the target does
   */
  Rebuilt run(List<NodeId> from, Supplier<Target> targets) {
    List<Integer> sources =
        from.stream()
            .map(node -> chunk.getReplicasList().indexOf(node.name()) + 1)
            .filter(f -> f > 0)
            .distinct()
            .toList();
    for (List<Integer> choice : FragmentChoices.of(sources, code.data())) {
      if (Collections.disjoint(choice, unreadable.keySet()) && !Context.current().isCancelled()) {
        try (Target target = targets.get()) {
          Map<Integer, Integer> checksums = compute(choice, target);
          if (checksums != null && FragmentChecksums.fit(chunk, checksums)) {
            target.finish();
            List<String> nodes =
                choice.stream().sorted().map(f -> chunk.getReplicas(f - 1)).toList();
            return new Rebuilt(Objects.requireNonNull(checksums.get(fragment)), nodes, bytesRead);
          }
        }
      }
    }
    throw failure(sources.size() - unreadable.size());
  }

  private DefiniteFailure failure(int readable) {
    String name = "chunk " + ChunkKey.of(chunk.getId());
    return readable < code.data()
        ? new DefiniteFailure(
            Failure.Code.INSUFFICIENT_REPLICAS,
            name + " needs " + code.data() + " fragments, and " + readable + " can be read")
        : new DefiniteFailure(
            Failure.Code.CHUNK_CORRUPT,
            "no " + code.data() + " fragments of " + name + " give its checksum");
  }

  /** Returns the checksums of the data and of the wanted fragment; null if a source failed. */
  private @Nullable Map<Integer, Integer> compute(List<Integer> sources, Target target) {
    Set<Integer> checked = new TreeSet<>(ErasureCoder.range(1, code.data()));
    checked.add(fragment);
    List<Integer> missing = checked.stream().filter(f -> !sources.contains(f)).toList();
    ErasureCoder coder = new ErasureCoder(code, sources, missing);
    Map<Integer, ByteBuffer> buffers = new HashMap<>();
    Stream.concat(sources.stream(), missing.stream())
        .forEach(f -> buffers.put(f, ByteBuffer.allocate(Math.min(STEP_BYTES, length))));
    Function<Integer, ByteBuffer> buffer = f -> Objects.requireNonNull(buffers.get(f));
    Map<Integer, Integer> checksums = new HashMap<>();
    Map<Integer, FragmentStream> streams = new HashMap<>();
    try {
      if (!forEach(sources, f -> streams.put(f, new FragmentStream(channels, chunk, f)))) {
        return null;
      }
      for (int at = 0; at < length; at += STEP_BYTES) {
        int bytes = Math.min(STEP_BYTES, length - at);
        buffers.values().forEach(b -> b.clear().limit(bytes));
        if (!forEach(sources, f -> Objects.requireNonNull(streams.get(f)).read(buffer.apply(f)))) {
          return null;
        }
        bytesRead += (long) bytes * sources.size();
        coder.compute(sources.stream().map(buffer).toList(), missing.stream().map(buffer).toList());
        checked.forEach(f ->
            checksums.merge(
                f, Crc32c.of(buffer.apply(f)), (before, next) -> Crc32c.join(before, next, bytes)));
        target.write(at, buffer.apply(fragment));
      }
      return checksums;
    } finally {
      streams.values().forEach(FragmentStream::close);
    }
  }

  /** Returns false at the first source that fails, and remembers it. */
  private boolean forEach(List<Integer> sources, IntConsumer step) {
    for (int source : sources) {
      try {
        step.accept(source);
      } catch (StoreException e) {
        unreadable.put(source, e);
        return false;
      }
    }
    return true;
  }
}
