// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part.example;

/** Retries at once. Clients that fail together then keep getting in the way of each other. */
public final class NoPauseRule implements PartRule {
  @Override
  public PartJson decide(PartJson question) {
    return new PartJson().with("pause_ms", 0).with("reason", "no pause");
  }
}
