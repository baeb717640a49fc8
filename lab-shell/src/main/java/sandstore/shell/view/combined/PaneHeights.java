// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Divides rows among panes. Pure.
 *
 * <ul>
 *   <li>Each pane gets its heading and one row, or nothing.
 *   <li>Then each gets the rows that it needs, and then its share of the rest.
 *   <li>A pane gets no row that it cannot fill, as long as another pane can fill it.
 * </ul>
 */
final class PaneHeights {
  /** A heading and one row. */
  static final int LEAST = 2;

  /**
   * What one pane asks for. The rows include its heading.
   *
   * @param needed the rows that show each mark
   * @param wanted the rows that show what the card speaks of
   * @param filled the rows that show everything
   * @param weight its share of the rest
   */
  record Claim(int needed, int wanted, int filled, int weight) {}

  private PaneHeights() {}

  /** The height of each pane. If not all panes fit, the last ones get 0. */
  static int[] of(List<Claim> claims, int rows) {
    int[] heights = new int[claims.size()];
    List<Integer> panes = IntStream.range(0, claims.size()).limit(rows / LEAST).boxed().toList();
    Comparator<Integer> neediest =
        Comparator.comparing((Integer i) -> heights[i] >= LEAST)
            .thenComparing(i -> heights[i] >= claims.get(i).needed)
            .thenComparing(i -> heights[i] >= claims.get(i).wanted)
            .thenComparing(i -> heights[i] >= claims.get(i).filled)
            .thenComparingDouble(i -> (double) heights[i] / claims.get(i).weight);
    for (int row = 0; row < rows && !panes.isEmpty(); row++) {
      heights[Collections.min(panes, neediest)]++;
    }
    return heights;
  }
}
