// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.view;

import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import sandstore.wire.chunk.FaultTolerance;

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
      return "some data is lost for now: too little of a chunk is on live nodes";
    }
    return bytes.nodes() == 0
        ? "some data survives no further loss"
        : "all data survives the loss of " + bytes.losses(view.failureUnit());
  }

  /** Says how far the metadata limits what the bytes promise; empty if it does not. */
  public static Optional<String> availability(Survival survival, ClusterView view) {
    String unit = view.failureUnit();
    FaultTolerance bytes = survival.bytes();
    FaultTolerance available = survival.available();
    String needs =
        view.voters().isEmpty()
            ? "a node with the metadata"
            : view.majority() + " of " + view.voters().size() + " voters";
    if (bytes.isAvailable() && !available.isAvailable()) {
      return Optional.of("it is not available now (needs " + needs + ")");
    }
    if (bytes.equals(FaultTolerance.NOTHING_TO_LOSE)
        || available.losses(unit).equals(bytes.losses(unit))) {
      return Optional.empty();
    }
    String limit =
        available.nodes() == 0
            ? "the next loss can make it unavailable"
            : "it stays available only for the loss of " + available.losses(unit);
    return Optional.of(limit + " (needs " + needs + ")");
  }

  /**
   * Gives both answers as numbers: one line for nodes, and one for zones.
   *
   * @param subject begins each line, for example {@code it now}
   */
  public static List<String> inNumbers(String subject, Survival survival, ClusterView view) {
    String nodes = subject + " " + inUnit("node", FaultTolerance::nodes, survival, view);
    return view.hasSharedZones()
        ? List.of(
            nodes,
            subject + " " + inUnit(view.failureUnit(), FaultTolerance::zones, survival, view))
        : List.of(nodes);
  }

  private static String inUnit(
      String unit, ToIntFunction<FaultTolerance> number, Survival survival, ClusterView view) {
    int both = number.applyAsInt(survival.available());
    return "survives %s: the chunks survive %s, the %s %s"
        .formatted(
            both <= 0
                ? "no loss of a " + unit
                : "the loss of any " + both + " " + unit + (both == 1 ? "" : "s"),
            Math.max(0, number.applyAsInt(survival.bytes())),
            view.voters().isEmpty() ? "metadata" : "voters",
            Math.max(0, number.applyAsInt(survival.metadata())));
  }
}
