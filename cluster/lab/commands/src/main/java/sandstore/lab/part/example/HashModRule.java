// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part.example;

import java.util.ArrayList;
import java.util.List;

/**
 * Hash mod n. The nodes fill evenly. But if n grows to n + 1, the place of n of n + 1 chunks
 * changes.
 */
public final class HashModRule implements PartRule {
  @Override
  public PartJson decide(PartJson question) {
    List<PartJson> nodes = question.list("nodes", PartJson.class);
    int first = (int) (PartRule.hash(question.text("chunk")) % nodes.size());
    List<String> chosen = new ArrayList<>();
    for (int i = 0; i < question.number("copies"); i++) {
      chosen.add(nodes.get((first + i) % nodes.size()).text("name"));
    }
    return new PartJson()
        .with("nodes", chosen)
        .with("reason", "hash mod " + nodes.size() + " is " + first);
  }
}
