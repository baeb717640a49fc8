// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.erasure;

import com.google.common.collect.Sets;
import java.util.LinkedHashSet;
import java.util.List;

/** The ways to choose k of some fragments. */
public final class FragmentChoices {
  private FragmentChoices() {}

  /**
   * Lists all choices. The first takes the first k fragments, and those that replace fewer of them
   * come earlier. So a search finds a single wrong fragment soon.
   */
  public static List<List<Integer>> of(List<Integer> fragments, int k) {
    if (fragments.size() < k) {
      return List.of();
    }
    return Sets.combinations(new LinkedHashSet<>(fragments), k).stream().map(List::copyOf).toList();
  }
}
