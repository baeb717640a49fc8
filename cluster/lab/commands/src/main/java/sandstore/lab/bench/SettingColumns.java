// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.bench;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.wire.settings.Timing;
import sandstore.wire.settings.TopologyKind;

/** The settings of a cluster, as columns of a CSV file. No value needs quotes. Pure. */
public final class SettingColumns {

  /** The names of all columns, in order. */
  public static final List<String> NAMES =
      List.copyOf(of(ClusterSpec.withDefaults(TopologyKind.RAFT, 0), Timing.DEFAULT).keySet());

  private SettingColumns() {}

  /** The values by column. The choices of a command come before those of {@code up}. */
  public static Map<String, String> of(ClusterSpec spec, Timing chosen) {
    Timing timing = chosen.over(spec.timing());
    Map<String, Object> columns = new LinkedHashMap<>();
    columns.put("topology", spec.topology());
    columns.put("nodes", spec.nodes());
    columns.put("zones", spec.zones());
    columns.put("replicas", spec.replicas());
    columns.put("placement", spec.placement());
    columns.put("chunk_bytes", spec.chunkSize());
    columns.put("election_min_ms", timing.electionTimeout().toMillis());
    columns.put("election_max_ms", timing.longestElectionTimeout().toMillis());
    columns.put("heartbeat_ms", timing.heartbeat().toMillis());
    columns.put("suspect_after_ms", timing.suspectAfter().toMillis());
    columns.put("dead_after_ms", timing.deadAfter().toMillis());
    columns.put("hedge_after_ms", timing.chosen().getOrDefault(Timing.Setting.HEDGE_AFTER, "p95"));
    columns.put("retry", timing.retry().word());
    return ImmutableMap.copyOf(Maps.transformValues(columns, String::valueOf));
  }
}
