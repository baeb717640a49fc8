// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part.example;

/** All chunks are equally urgent, so a chunk with one copy waits behind those with two. */
public final class ArrivalOrderRule implements PartRule {
  @Override
  public PartJson decide(PartJson question) {
    return new PartJson().with("priority", 0).with("reason", "in the order of arrival");
  }
}
