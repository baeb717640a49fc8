// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import sandstore.proto.Policy;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.StoragePolicy;

/**
 * A cluster, and the steps to run on it.
 *
 * @param nodes at the start
 * @param zones the nodes get them in turn; with sites, their number
 * @param sites as after {@code --sites}; empty for none
 * @param witness the site that stores no chunks; empty for none
 * @param placement as after {@code --placement}
 * @param copies the cluster's number at the start
 * @param folders the policy of each folder, by its path
 */
public record OperatorPlan(
    int nodes,
    int zones,
    String sites,
    String witness,
    String placement,
    int copies,
    SortedMap<String, Policy> folders,
    List<OperatorStep> steps) {
  public static final int CHUNK_BYTES = 256 << 10;

  /** A large file has two chunks, and each is large enough for a code. */
  public static final int LARGE_BYTES = 2 * CHUNK_BYTES;

  public static final int GRACE_MILLIS = 2000;

  static final String LARGE_FILE = "operator.bin";
  static final String GRACE_LINE = "repair --grace " + GRACE_MILLIS + "ms";

  /** The same cluster with other steps. */
  public OperatorPlan with(List<OperatorStep> other) {
    return new OperatorPlan(
        nodes, zones, sites, witness, placement, copies, folders, List.copyOf(other));
  }

  /** Each path that a step can write. */
  public List<String> paths() {
    return folders.keySet().stream().flatMap(folder -> pathsIn(folder).stream()).toList();
  }

  /** Each path in one folder that a step can write. */
  public List<String> pathsIn(String folder) {
    return List.of(folder + "/a", folder + "/b");
  }

  /** The policy of the folder of a path. */
  public StoragePolicy policyOf(String path) {
    return StoragePolicy.of(
        Objects.requireNonNull(folders.get(path.substring(0, path.lastIndexOf('/')))));
  }

  /** The lines that start the cluster, and make its folders. */
  List<String> setUp() {
    String layout =
        sites.isEmpty()
            ? "--nodes " + nodes + " --zones " + zones + " --placement " + placement
            : "--sites "
                + sites
                + " --rtt 2ms"
                + (witness.isEmpty() ? "" : " --witness " + witness);
    List<String> lines = new ArrayList<>();
    lines.add("up raft " + layout + " --replicas " + copies + " --chunk-size " + CHUNK_BYTES + "B");
    lines.add(GRACE_LINE);
    folders.forEach((folder, policy) -> {
      lines.add("mkdir " + folder);
      String options = options(StoragePolicy.of(policy));
      if (!options.isEmpty()) {
        lines.add("policy " + folder + options);
      }
    });
    return lines;
  }

  private static String options(StoragePolicy policy) {
    Redundancy redundancy = policy.redundancy();
    return (redundancy.isDefault()
            ? ""
            : redundancy.isCoded()
                ? " --code " + redundancy.describe(0)
                : " --copies " + redundancy.nodes(0))
        + (policy.versions() == 0 ? "" : " --versions " + policy.versions())
        + (policy.chunkSize() == 0 ? "" : " --chunk-size " + policy.chunkSize() + "B")
        + (policy.compress() ? " --compress" : "")
        + (policy.dedup() ? " --dedup" : "")
        + (policy.async() ? " --async" : "");
  }

  /**
   * The plan as a lab script. Some lines are meant to be refused, so run it with {@code lab -k}.
   */
  public String script() {
    List<String> lines = new ArrayList<>(List.of("sample " + LARGE_BYTES + "B " + LARGE_FILE));
    lines.addAll(setUp());
    steps.forEach(step -> lines.addAll(step.lines()));
    lines.add("status");
    return String.join("\n", lines) + "\n";
  }
}
