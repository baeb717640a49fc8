// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.shared;

import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.SiteMap;
import sandstore.wire.chunk.Redundancy;

/**
 * Decides which copies and codes the sites can hold so that a chunk survives the loss of any one.
 * Pure.
 */
public record SiteFit(SiteMap sites) {
  private static final int SUGGESTED = 4;

  /** Always true without sites. */
  public boolean holds(Redundancy redundancy) {
    if (sites.isEmpty() || redundancy.isDefault()) {
      return true;
    }
    return sites.dataSites().stream()
            .mapToInt(site -> Math.min(redundancy.parity(), sites.nodesIn(site).size()))
            .sum()
        >= redundancy.nodes(0);
  }

  /** Throws a {@link UsageException} that names the cheapest codes that fit. */
  void require(Redundancy redundancy) {
    if (holds(redundancy)) {
      return;
    }
    String sizes =
        sites.dataSites().stream()
            .map(site -> Integer.toString(sites.nodesIn(site).size()))
            .collect(Collectors.joining("+"));
    if (!redundancy.isCoded()) {
      throw new UsageException(
          "a chunk needs copies in two sites, each on its own node; the data sites have "
              + sizes
              + " nodes",
          "--copies 2");
    }
    String fitting =
        IntStream.rangeClosed(2, Redundancy.MAX_DATA)
            .boxed()
            .flatMap(data ->
                IntStream.rangeClosed(1, Redundancy.MAX_PARITY)
                    .mapToObj(parity -> new Redundancy(data, parity)))
            .filter(this::holds)
            .sorted(Comparator.comparingDouble(code -> (double) code.parity() / code.data()))
            .limit(SUGGESTED)
            .map(code -> "--code " + code.describe(0))
            .collect(Collectors.joining(", "));
    throw new UsageException(
        "%s needs %s nodes, at most %s in each site; the data sites have %s"
            .formatted(redundancy.describe(0), redundancy.nodes(0), redundancy.parity(), sizes),
        fitting.isEmpty()
            ? "no code fits these sites; use copies"
            : "these sites can hold: " + fitting);
  }
}
