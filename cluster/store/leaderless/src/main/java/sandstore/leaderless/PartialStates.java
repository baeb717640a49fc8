// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.proto.Dot;
import sandstore.proto.KeyVersions;
import sandstore.proto.ValueVersion;

/**
 * States that lack some of their values. The siblings of a key can be larger than a message, so a
 * message may have all versions, but only some values. The receiver asks for the others by their
 * dots.
 */
public final class PartialStates {
  /** The tags and lengths around one value take no more than this. */
  private static final int FRAME_BYTES = 8;

  private PartialStates() {}

  private static boolean hasValue(ValueVersion version) {
    return version.getValue().size() == version.getLength();
  }

  /** The dots of the versions whose values are absent. */
  public static List<Dot> missing(KeyVersions state) {
    return state.getVersionsList().stream()
        .filter(version -> !hasValue(version))
        .map(ValueVersion::getDot)
        .toList();
  }

  /** The same state, with each absent value that one of the others has. */
  public static KeyVersions fill(KeyVersions state, KeyVersions... others) {
    Map<Dot, ValueVersion> complete = new HashMap<>();
    Stream.concat(Stream.of(state), Stream.of(others))
        .flatMap(source -> source.getVersionsList().stream())
        .filter(PartialStates::hasValue)
        .forEach(version -> complete.putIfAbsent(version.getDot(), version));
    KeyVersions.Builder filled = state.toBuilder().clearVersions();
    state.getVersionsList().forEach(v -> filled.addVersions(complete.getOrDefault(v.getDot(), v)));
    return filled.build();
  }

  /**
   * The same versions, with as many values as fit into one message.
   *
   * @param wanted if not empty, only these versions get their values
   */
  static KeyVersions trim(KeyVersions state, Collection<Dot> wanted) {
    if (wanted.isEmpty() && state.getSerializedSize() <= ValueLimits.STATE_BYTES) {
      return state;
    }
    KeyVersions summary = Siblings.summary(state);
    Set<Dot> dots = wanted.isEmpty() ? Siblings.dots(state) : Set.copyOf(wanted);
    return fill(
        summary, select(state, dots, ValueLimits.STATE_BYTES - summary.getSerializedSize()));
  }

  /** Only those of the wanted versions whose values the state has, as far as there is room. */
  static KeyVersions select(KeyVersions state, Set<Dot> wanted, long roomBytes) {
    KeyVersions.Builder selected = KeyVersions.newBuilder().setKey(state.getKey());
    long left = roomBytes;
    for (ValueVersion version : state.getVersionsList()) {
      if (wanted.contains(version.getDot()) && hasValue(version) && version.getLength() <= left) {
        selected.addVersions(version);
        left -= version.getLength() + FRAME_BYTES;
      }
    }
    return selected.build();
  }
}
