// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part.example;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Consistent hashing (Karger and others, 1997). Nodes and chunks have places on a ring, and a chunk
 * goes to the next nodes. A new node takes chunks only for itself: one in n + 1. Each node has many
 * places, its virtual nodes, so that the shares are even.
 */
public final class RingRule implements PartRule {
  private static final int VIRTUAL_NODES = 200;

  private final TreeMap<Long, String> ring = new TreeMap<>();
  private List<String> members = List.of();

  @Override
  public PartJson decide(PartJson question) {
    List<String> names =
        question.list("nodes", PartJson.class).stream().map(node -> node.text("name")).toList();
    if (!names.equals(members)) {
      members = names;
      ring.clear();
      for (String name : names) {
        for (int i = 0; i < VIRTUAL_NODES; i++) {
          ring.put(PartRule.hash(name + "#" + i), name);
        }
      }
    }
    Set<String> chosen = new LinkedHashSet<>();
    long place = PartRule.hash(question.text("chunk"));
    while (chosen.size() < question.number("copies")) {
      place = Objects.requireNonNullElse(ring.higherKey(place), ring.firstKey());
      chosen.add(ring.get(place));
    }
    return new PartJson().with("nodes", chosen).with("reason", "next on the ring");
  }
}
