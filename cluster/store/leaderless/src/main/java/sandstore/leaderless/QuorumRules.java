// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import sandstore.proto.QuorumSettings;

/** The defaults of the settings, their words, and what the other choices risk. */
public final class QuorumRules {
  /** The format of a home with a leaderless cluster. */
  public static final int FORMAT = 10;

  /** As in Cassandra. */
  public static final int VIRTUAL_NODES = 16;

  /** The most points of one node. */
  public static final int MAX_VIRTUAL_NODES = 256;

  private static final long GRACE_MILLIS = Duration.ofMinutes(10).toMillis();

  /**
   * A setting that is not the safe one.
   *
   * @param effect a clause that says what can happen
   * @param safeOptions of the command {@code quorum}; empty if the setting is fixed
   */
  public record Risk(String setting, String effect, String safeOptions) {}

  private QuorumRules() {}

  /** The settings that lose nothing: R and W are majorities of N. */
  public static QuorumSettings defaults(int nodes, int replicas) {
    return QuorumSettings.newBuilder()
        .setNodes(nodes)
        .setReplicas(replicas)
        .setVirtualNodes(VIRTUAL_NODES)
        .setReads(replicas / 2 + 1)
        .setWrites(replicas / 2 + 1)
        .setGraceMillis(GRACE_MILLIS)
        .build();
  }

  /** The same fixed settings, with the default of each switch. */
  public static QuorumSettings withDefaultSwitches(QuorumSettings settings) {
    return defaults(settings.getNodes(), settings.getReplicas()).toBuilder()
        .setVirtualNodes(settings.getVirtualNodes())
        .setConflicts(settings.getConflicts())
        .build();
  }

  /** Such as {@code N=3 R=2 W=2}. */
  public static String numbers(QuorumSettings settings) {
    return "N=%s R=%s W=%s"
        .formatted(settings.getReplicas(), settings.getReads(), settings.getWrites());
  }

  /** The word of a setting's value, as it is typed. */
  public static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  /** The settings that can lose a write, return an old value, or leave replicas different. */
  public static List<Risk> risks(QuorumSettings now) {
    QuorumSettings safe = withDefaultSwitches(now);
    String majorities = "--r " + safe.getReads() + " --w " + safe.getWrites();
    Map<Risk, Boolean> all = new LinkedHashMap<>();
    all.put(
        new Risk(
            "last-write-wins",
            "a concurrent write or a wrong clock discards an acknowledged write",
            ""),
        now.getConflicts() == QuorumSettings.Conflicts.LWW);
    all.put(
        new Risk("version vectors without dots", "replaced values can pile up as siblings", ""),
        now.getConflicts() == QuorumSettings.Conflicts.VECTORS);
    all.put(
        new Risk(
            "timed tombstones",
            "a replica that misses a delete can bring the value back",
            "--tombstones all"),
        now.getTimedTombstones());
    all.put(
        new Risk("R + W <= N", "a read can miss an acknowledged write", majorities),
        now.getReads() + now.getWrites() <= now.getReplicas());
    all.put(
        new Risk(
            "W = 1", "one lost disk can lose an acknowledged write", "--w " + safe.getWrites()),
        now.getWrites() < 2 && safe.getWrites() > 1);
    all.put(
        new Risk(
            "sloppy quorums",
            "a read can miss a write that stand-ins have acknowledged",
            "--sloppy off"),
        now.getSloppy());
    all.put(
        new Risk(
            "read repair " + word(now.getReadRepair()),
            "a later read can return an older value than an earlier one",
            "--read-repair blocking"),
        now.getReadRepair() != QuorumSettings.ReadRepair.BLOCKING);
    all.put(
        new Risk(
            "hints off",
            "a node that returns does not get its missed writes at once",
            "--hints on"),
        now.getHintsOff());
    all.put(
        new Risk("anti-entropy off", "a replica can lack a write for ever", "--anti-entropy on"),
        now.getAntiEntropyOff());
    return List.copyOf(Maps.filterValues(all, Boolean::booleanValue).keySet());
  }
}
