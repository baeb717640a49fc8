// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part.example;

/** The chunks without a spare copy come first, as in the repair queues of HDFS. */
public final class FewestCopiesRule implements PartRule {
  @Override
  public PartJson decide(PartJson question) {
    long spare = Math.round(question.number("copies") - question.number("needed"));
    return new PartJson().with("priority", spare).with("reason", "spare copies: " + spare);
  }
}
