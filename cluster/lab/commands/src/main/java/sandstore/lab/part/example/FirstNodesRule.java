// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part.example;

import java.util.ArrayList;
import java.util.List;

/** Takes the first nodes. It works, but the other nodes stay empty. */
public final class FirstNodesRule implements PartRule {
  @Override
  public PartJson decide(PartJson question) {
    List<PartJson> nodes = question.list("nodes", PartJson.class);
    List<String> chosen = new ArrayList<>();
    for (int i = 0; i < question.number("copies"); i++) {
      chosen.add(nodes.get(i).text("name"));
    }
    return new PartJson().with("nodes", chosen).with("reason", "the first nodes");
  }
}
