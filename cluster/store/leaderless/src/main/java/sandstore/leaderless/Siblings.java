// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import com.google.common.collect.Iterables;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.proto.Dot;
import sandstore.proto.KeyVersions;
import sandstore.proto.PutValueRequest;
import sandstore.proto.QuorumSettings;
import sandstore.proto.ValueVersion;

/**
 * The rules by which a write or another replica changes the versions of a key.
 *
 * <ul>
 *   <li>A merge is commutative, associative and idempotent, so replicas converge in any order.
 *   <li>With dots, a version goes only if a later write has seen it (Preguiça and others, 2010).
 *   <li>A state that has seen write 5 of an actor has seen its writes 1 to 4. That holds because an
 *       actor stores each write before it sends it, and nodes exchange whole states.
 * </ul>
 */
public record Siblings(QuorumSettings.Conflicts rule) {
  private static final int MAX_SHOWN_BYTES = 40;
  private static final Comparator<ValueVersion> BY_DOT =
      Comparator.comparing((ValueVersion v) -> v.getDot().getActor())
          .thenComparingLong(v -> v.getDot().getCounter());

  /** At the same time a delete wins, as in Cassandra. */
  private static final Comparator<ValueVersion> BY_TIME =
      Comparator.comparingLong(ValueVersion::getMillis)
          .thenComparing(ValueVersion::getDeleted)
          .thenComparing(BY_DOT);

  /** The version that a request asks for. */
  static ValueVersion create(PutValueRequest request, Dot dot, long millis) {
    var version = request.getDelete() ? ValueVersion.newBuilder() : describe(request.getValue());
    return version.setDeleted(request.getDelete()).setDot(dot).setMillis(millis).build();
  }

  /** A version with this value, its length and its hash, but without a dot. */
  public static ValueVersion.Builder describe(ByteString value) {
    byte[] hash = Hashing.sha256().hashBytes(value.asReadOnlyByteBuffer()).asBytes();
    String text =
        value.size() <= MAX_SHOWN_BYTES && value.isValidUtf8() ? value.toStringUtf8() : "";
    return ValueVersion.newBuilder()
        .setValue(value)
        .setLength(value.size())
        .setSha256(ByteString.copyFrom(hash))
        .setShown(text.chars().anyMatch(Character::isISOControl) ? "" : text);
  }

  /** The state after a write whose client had read this context. */
  KeyVersions write(KeyVersions state, List<Dot> context, ValueVersion created) {
    VersionVector seen = VersionVector.of(context);
    Predicate<ValueVersion> stays =
        switch (rule) {
          case VECTORS -> _ -> !seen.coversAll(state.getVectorList());
          case LWW -> _ -> true;
          case SIBLINGS, UNRECOGNIZED -> version -> !seen.covers(version.getDot());
        };
    return build(
        state,
        Stream.concat(state.getVersionsList().stream().filter(stays), Stream.of(created)),
        Iterables.concat(state.getVectorList(), context, List.of(created.getDot())));
  }

  /**
   * What a node has after it has seen both states. Of two equal things, it takes the first one's,
   * such as the key, the hint and a value.
   */
  public KeyVersions merge(KeyVersions own, KeyVersions other) {
    return build(
        own,
        Stream.concat(survivors(own, other), survivors(other, own)),
        Iterables.concat(own.getVectorList(), other.getVectorList()));
  }

  /** A version is outdated if the other side has seen it, and no longer has it. */
  private Stream<ValueVersion> survivors(KeyVersions state, KeyVersions other) {
    VersionVector seen = VersionVector.of(other.getVectorList());
    Set<Dot> kept = dots(other);
    boolean hasNews = !seen.coversAll(state.getVectorList());
    return state.getVersionsList().stream()
        .filter(version ->
            kept.contains(version.getDot())
                || !seen.covers(version.getDot())
                || (rule == QuorumSettings.Conflicts.VECTORS && hasNews));
  }

  private KeyVersions build(KeyVersions state, Stream<ValueVersion> versions, Iterable<Dot> seen) {
    KeyVersions.Builder next = state.toBuilder().clearVersions().clearVector();
    if (rule == QuorumSettings.Conflicts.LWW) {
      versions.max(BY_TIME).ifPresent(next::addVersions);
      return next.build();
    }
    return next.addAllVersions(
            versions.collect(Collectors.toCollection(() -> new TreeSet<>(BY_DOT))))
        .addAllVector(VersionVector.of(seen).dots())
        .build();
  }

  /** The dots of the siblings. */
  public static Set<Dot> dots(KeyVersions state) {
    return state.getVersionsList().stream().map(ValueVersion::getDot).collect(Collectors.toSet());
  }

  /** Whether no sibling is a value. */
  public static boolean isDeleted(KeyVersions state) {
    return state.getVersionsList().stream().allMatch(ValueVersion::getDeleted);
  }

  /** Whether a reader must choose between siblings. Two deletes agree. */
  public static boolean conflict(KeyVersions state) {
    return state.getVersionsCount() > 1 && !isDeleted(state);
  }

  /** The length of all values. */
  public static long bytes(KeyVersions state) {
    return state.getVersionsList().stream().mapToLong(ValueVersion::getLength).sum();
  }

  /** The same state without its values. */
  public static KeyVersions summary(KeyVersions state) {
    KeyVersions.Builder summary = state.toBuilder().clearVersions();
    state.getVersionsList().forEach(version -> summary.addVersions(summary(version)));
    return summary.build();
  }

  static ValueVersion summary(ValueVersion version) {
    return version.getValue().isEmpty() ? version : version.toBuilder().clearValue().build();
  }

  /** Equal for equal states of a key, with or without values; 0 if there is no version. */
  public static long hash(KeyVersions state) {
    if (state.getVersionsCount() == 0) {
      return 0;
    }
    Hasher hasher = Hashing.murmur3_128().newHasher().putUnencodedChars(state.getKey());
    state.getVersionsList().forEach(version -> put(hasher, version.getDot()));
    hasher.putInt(state.getVersionsCount());
    state.getVectorList().forEach(dot -> put(hasher, dot));
    return hasher.hash().asLong();
  }

  private static void put(Hasher hasher, Dot dot) {
    hasher.putUnencodedChars(dot.getActor()).putLong(dot.getCounter());
  }
}
