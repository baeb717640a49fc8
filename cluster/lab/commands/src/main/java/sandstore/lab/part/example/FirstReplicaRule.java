// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part.example;

import java.util.List;

/** Always reads the first replica of the list, however slow it is, and never hedges. */
public final class FirstReplicaRule implements PartRule {
  @Override
  public PartJson decide(PartJson question) {
    PartJson first = question.list("replicas", PartJson.class).get(0);
    return new PartJson()
        .with("nodes", List.of(first.text("name")))
        .with("reason", "first in the list");
  }
}
