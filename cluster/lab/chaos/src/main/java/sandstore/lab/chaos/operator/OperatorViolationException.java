// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.operator;

/** A cluster has broken a rule of the {@link SafetyOracle}. */
public final class OperatorViolationException extends RuntimeException {
  private final SafetyOracle.Rule rule;

  OperatorViolationException(SafetyOracle.Rule rule, String evidence) {
    super(rule + ": " + evidence);
    this.rule = rule;
  }

  public SafetyOracle.Rule rule() {
    return rule;
  }
}
