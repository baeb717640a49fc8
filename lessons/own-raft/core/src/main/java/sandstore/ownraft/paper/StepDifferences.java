// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.paper;

import java.util.ArrayList;
import java.util.List;

/** Collects the differences of one step: the first one for each rule. */
final class StepDifferences {
  private final String node;
  private final PaperRule.Topic lastTopic;
  private final List<PaperDifference> found = new ArrayList<>();

  /** Ignores the rules of later topics. */
  StepDifferences(String node, PaperRule.Topic lastTopic) {
    this.node = node;
    this.lastTopic = lastTopic;
  }

  void add(PaperRule rule, String action) {
    add(rule, action, 0);
  }

  void add(PaperRule rule, String action, int replyStep) {
    add(new PaperDifference(rule, node, action, replyStep));
  }

  /** Adds a difference that can be of another node. */
  void add(PaperDifference difference) {
    if (difference.rule().topic().compareTo(lastTopic) <= 0
        && found.stream().noneMatch(known -> known.rule() == difference.rule())) {
      found.add(difference);
    }
  }

  List<PaperDifference> list() {
    return found;
  }
}
