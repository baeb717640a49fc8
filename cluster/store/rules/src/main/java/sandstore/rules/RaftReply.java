// SPDX-License-Identifier: Apache-2.0
package sandstore.rules;

/**
 * The reply to a request.
 *
 * @param sender the node that replies
 * @param term that node's term after it has handled the request
 */
public record RaftReply(RaftRequest request, String sender, long term, boolean accepted) {
  /** Whether the sender has answered with an error instead of a decision. An error has no term. */
  public boolean isError() {
    return !accepted && term == 0;
  }
}
