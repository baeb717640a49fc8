// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.member;

/** The limit on the voters of a Raft cluster. All further members are learners. */
public final class Voters {
  /** More than five voters would slow every commit and add little safety. */
  public static final int MAX_VOTERS = 5;

  private Voters() {}
}
