// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part.example;

/** Full jitter (Brooker, 2015): a random pause, up to a limit that doubles after each failure. */
public final class FullJitterRule implements PartRule {
  @Override
  public PartJson decide(PartJson question) {
    double doubled = question.number("first_ms") * Math.pow(2, question.number("failures") - 1);
    double limit = Math.min(question.number("longest_ms"), doubled);
    return new PartJson()
        .with("pause_ms", Math.random() * limit)
        .with("reason", "a random part of " + Math.round(limit) + " ms");
  }
}
