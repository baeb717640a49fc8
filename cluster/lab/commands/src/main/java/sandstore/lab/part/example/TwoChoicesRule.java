// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part.example;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The power of two choices (Azar and others, 1994): of two random nodes, take the emptier one. The
 * nodes fill far more evenly than with one choice. But the place of a chunk cannot be computed
 * again, so the store must keep a list.
 */
public final class TwoChoicesRule implements PartRule {
  @Override
  public PartJson decide(PartJson question) {
    List<PartJson> left = question.list("nodes", PartJson.class);
    List<String> chosen = new ArrayList<>();
    while (chosen.size() < question.number("copies")) {
      Collections.shuffle(left);
      boolean second =
          left.size() > 1 && left.get(1).number("chunks") < left.get(0).number("chunks");
      chosen.add(left.remove(second ? 1 : 0).text("name"));
    }
    return new PartJson().with("nodes", chosen).with("reason", "the emptier of two random nodes");
  }
}
