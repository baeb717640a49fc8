// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part.example;

/**
 * One short timeout for all peers. It notices a crash quickly, but also suspects a peer that is
 * only late.
 */
public final class ShortTimeoutRule implements PartRule {
  @Override
  public PartJson decide(PartJson question) {
    return new PartJson()
        .with("suspect_after_ms", 400)
        .with("dead_after_ms", 3000)
        .with("reason", "400 ms of silence");
  }
}
