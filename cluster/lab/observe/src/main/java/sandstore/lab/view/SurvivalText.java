// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.view;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.text.English;

/** Puts a {@link Survival} into words. It names zones only if a zone has several nodes. */
public final class SurvivalText {
  private SurvivalText() {}

  /** What all stored data survives, in one or two lines; none if the view does not know. */
  public static List<String> ofStore(ClusterView view) {
    return Survival.ofStore(view).stream()
        .flatMap(
            s -> Stream.concat(Stream.of(allData(s.bytes(), view)), availability(s, view).stream()))
        .toList();
  }

  private static String allData(FaultTolerance bytes, ClusterView view) {
    if (!bytes.isAvailable()) {
      return "some data "
          + (hasUncountedSources(view) ? "may be" : "is")
          + " unreadable: healthy nodes have too few copies or fragments";
    }
    return bytes.nodes() == 0
        ? "some data has no redundancy: 1 node failure can make it unreadable"
        : "all data survives the loss of " + bytes.losses(view.failureUnit());
  }

  /** Whether a client can still read from a node whose copies do not count as healthy. */
  public static boolean hasUncountedSources(ClusterView view) {
    return view.abilities().values().stream()
        .anyMatch(node -> node.servesChunks() && !node.countsAsCopy());
  }

  /** Says what the cluster tolerates, if that is less than the data survives; otherwise empty. */
  public static Optional<String> availability(Survival survival, ClusterView view) {
    String unit = view.failureUnit();
    FaultTolerance bytes = survival.bytes();
    FaultTolerance available = survival.available();
    if (bytes.isAvailable() && !available.isAvailable()) {
      return Optional.of("the cluster is unavailable" + needs(view));
    }
    if (bytes.equals(FaultTolerance.NOTHING_TO_LOSE)
        || available.losses(unit).equals(bytes.losses(unit))) {
      return Optional.empty();
    }
    String failures =
        available.zones() > 0 ? fail(available.zones(), unit) : fail(available.nodes(), "node");
    String limit =
        available.nodes() == 0
            ? "the next node failure can make the cluster unavailable"
            : (writesSurvive(available, view)
                    ? "the cluster stays available"
                    : "reads keep working")
                + " if "
                + failures;
    return Optional.of(limit + needs(view));
  }

  /** Whether enough nodes and sites still accept chunks after these failures. */
  private static boolean writesSurvive(FaultTolerance failures, ClusterView view) {
    List<NodeId> accepting = view.nodeIds(node -> view.abilities(node.id()).acceptsChunks());
    int needed = view.writeRule().map(rule -> rule.needed(Redundancy.DEFAULT)).orElse(1);
    long sites = accepting.stream().map(view.sites()::siteOf).distinct().count();
    return accepting.size() - failures.nodes() >= needed
        && (view.sites().isEmpty() || sites - Math.max(0, failures.zones()) >= 2);
  }

  /** Such as {@code tolerates 2 node failures or 1 zone failure}. The caller adds the subject. */
  public static String tolerates(FaultTolerance tolerance, ClusterView view) {
    String nodes = "tolerates " + failures(tolerance.nodes(), "node");
    if (tolerance.nodes() <= 0 || !view.hasSharedZones()) {
      return nodes;
    }
    return nodes
        + (tolerance.zones() > 0 ? " or " : ", but ")
        + failures(tolerance.zones(), view.failureUnit());
  }

  /**
   * Warns if a single failure can make a file unreadable. A zone counts only if the file would
   * tolerate its failure with all voters up, so a healthy cluster does not warn at every write.
   */
  public static Optional<String> warning(FaultTolerance bytes, ClusterView view) {
    if (bytes.nodes() <= 0) {
      return Optional.of("the file has no redundancy: 1 node failure can make it unreadable");
    }
    FaultTolerance now = Survival.now(bytes, view).available();
    FaultTolerance healthy = Survival.withAllNodes(bytes, view).available();
    boolean byNode = now.nodes() <= 0 && healthy.nodes() > 0;
    boolean byZone = now.zones() <= 0 && healthy.zones() > 0;
    return byNode || byZone
        ? Optional.of(
            "the next %s failure can make the file unavailable, but loses no data%s"
                .formatted(byNode ? "node" : view.failureUnit(), needs(view)))
        : Optional.empty();
  }

  private static String needs(ClusterView view) {
    return view.voters().isEmpty()
        ? " (needs a node with current metadata)"
        : " (needs " + view.majority() + " of " + view.voters().size() + " voters)";
  }

  private static String fail(int count, String unit) {
    return English.count(count, unit + " fails", unit + "s fail");
  }

  private static String failures(int count, String unit) {
    return (count <= 0 ? "no" : count) + " " + unit + (count > 1 ? " failures" : " failure");
  }
}
