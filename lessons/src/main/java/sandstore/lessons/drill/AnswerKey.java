// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.drill;

/**
 * The right answers to a question. Where a node departs from the paper, both answers are right.
 *
 * @param node the letter for what the node did; empty if no choice describes it
 * @param paper the letter for what Raft does as it was published; empty likewise
 */
record AnswerKey(String node, String paper) {
  /** The key for a node that has decided by the rule with this id. */
  static AnswerKey of(NodeQuestion question, String rule) {
    return new AnswerKey(
        question.letterOf(rule).orElse(""),
        question.letterOf(question.paperRule().id()).orElse(""));
  }

  /** Whether the answer changes the score. */
  boolean counts() {
    return !node.isEmpty();
  }

  boolean differs() {
    return !paper.isEmpty() && !paper.equals(node);
  }

  boolean accepts(String letter) {
    return letter.equals(node) || letter.equals(paper);
  }
}
