// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import com.google.common.base.Utf8;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import sandstore.proto.Dot;
import sandstore.proto.Failure;
import sandstore.proto.KeyVersions;
import sandstore.wire.DefiniteFailure;

/**
 * The limits of the store.
 *
 * <ul>
 *   <li>A limit refuses a client's new write, and never a merge. Replicas that are cut off from
 *       each other can each accept the most, and must still converge.
 *   <li>So a key can exceed its limits, and the 4 MiB of a message. Its values then travel apart
 *       from its versions; see {@link PartialStates}.
 * </ul>
 */
public final class ValueLimits {
  /** Of one value. */
  public static final int VALUE_BYTES = 1 << 20;

  /** Of the values of all siblings of a key, after a write. */
  public static final int SIBLING_BYTES = 3 << 20;

  /** Of one key, after a write. */
  public static final int SIBLINGS = 200;

  /** The two limits of the siblings, for people. */
  public static final String SIBLINGS_TEXT = SIBLINGS + " siblings with 3 MiB in all";

  /** Of the version vector of a key, after a write whose context has added an actor to it. */
  static final int VECTOR_BYTES = 32 << 10;

  /** Of the one state in a message of a read. The rest of the 4 MiB is for the quorum's answers. */
  static final int STATE_BYTES = SIBLING_BYTES + (256 << 10);

  /** Of the summary in one of those answers. */
  static final int ANSWER_BYTES = 32 << 10;

  /** A batch has no values of a key that is larger, so one key cannot make a batch time out. */
  static final int BATCHED_VALUE_BYTES = 256 << 10;

  /** A node that has so many keys and hints creates no new key, because its index is in memory. */
  public static final int KEYS = 250_000;

  /** Of one message of handoff, anti-entropy or a listing. */
  public static final int BATCH_KEYS = 256;

  private static final int KEY_BYTES = 1024;
  private static final int BATCH_BYTES = 512 << 10;

  private ValueLimits() {}

  /** Throws a definite failure unless the key is a path of at most 1024 bytes. */
  public static void requireKey(String key) {
    if (!key.startsWith("/") || key.endsWith("/") || Utf8.encodedLength(key) > KEY_BYTES) {
      throw new DefiniteFailure(
          Failure.Code.BAD_PATH,
          "a key is a path such as /cart, of at most " + KEY_BYTES + " bytes");
    }
  }

  /** Whether a write could not leave these siblings. */
  public static boolean isOversized(KeyVersions state) {
    return state.getVersionsCount() > SIBLINGS || Siblings.bytes(state) > SIBLING_BYTES;
  }

  /**
   * Throws a definite failure unless a write may leave this state.
   *
   * @param addsActors whether the write adds another actor to the vector than the replica's own. A
   *     vector never shrinks, so a write that adds none must remain possible
   */
  static void requireWritable(KeyVersions after, boolean addsActors) {
    if (isOversized(after)) {
      throw new DefiniteFailure(
          Failure.Code.NO_SPACE,
          "a key can have " + SIBLINGS_TEXT + "; read them, and write one value");
    }
    if (addsActors
        && after.getVectorList().stream().mapToInt(Dot::getSerializedSize).sum() > VECTOR_BYTES) {
      throw new DefiniteFailure(
          Failure.Code.NO_SPACE,
          "its version vector would exceed 32 KiB; read the key again, and write through a replica");
    }
  }

  /** The first states that fit into one message; at least one. It loads no others. */
  static List<KeyVersions> batch(Stream<KeyVersions> states) {
    List<KeyVersions> batch = new ArrayList<>();
    Iterator<KeyVersions> next = states.iterator();
    for (long bytes = 0; bytes < BATCH_BYTES && batch.size() < BATCH_KEYS && next.hasNext(); ) {
      batch.add(next.next());
      bytes += batch.getLast().getSerializedSize();
    }
    return batch;
  }
}
