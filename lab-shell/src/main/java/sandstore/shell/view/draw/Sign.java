// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.draw;

import sandstore.lab.view.NodeStatus;

/**
 * The signs of the pictures. Each has one meaning, in the terminal, on the page and in exports, so
 * a picture can be read without its colours. The manual's page {@code design.md} lists them.
 */
public enum Sign {
  LEADER(NodeStatus.LEADS.glyph(), Ink.LEADER, "a leader"),
  FOLLOWER(NodeStatus.FOLLOWS.glyph(), Ink.PLAIN, "a follower or a backup"),
  CANDIDATE(NodeStatus.CAMPAIGNS.glyph(), Ink.WARN, "a candidate"),
  LEARNER(NodeStatus.LEARNS.glyph(), Ink.PLAIN, "a learner, which has no vote"),
  DEAD(NodeStatus.GONE.glyph(), Ink.BAD, "the node's process has ended"),
  WAITS(NodeStatus.PAUSED.glyph(), Ink.WARN, "it waits: a paused node, or a held message"),
  OPEN(NodeStatus.STARTS.glyph(), Ink.WARN, "it has begun, and has not ended yet"),
  UNKNOWN(NodeStatus.UNREACHABLE.glyph(), Ink.WARN, "the lab does not know"),
  DAMAGED(NodeStatus.QUARANTINED.glyph(), Ink.BAD, "a problem: a damaged copy, or a faulty node"),
  YES('✔', Ink.GOOD, "it was granted, committed or checked"),
  NO('✘', Ink.BAD, "it was refused, or it failed"),
  LOST('╳', Ink.BAD, "it is lost: a message, a log entry or a copy"),
  TIMEOUT('◷', Ink.WARN, "a timeout has run out"),
  FAULT('▲', Ink.WARN, "a fault begins"),
  HEALED('△', Ink.PLAIN, "a fault ends"),
  WALL('║', Ink.BAD, "a partition: no message passes in either direction"),
  COPY('■', Ink.PLAIN, "a copy of a chunk"),
  TRASH('□', Ink.DIM, "a deleted copy, which is in the node's trash for a while"),
  FOLDED('⋯', Ink.DIM, "rows or routine messages that are left out here"),
  NEXT('▸', Ink.ACCENT, "the next step, or the selected row"),
  MARK('»', Ink.MARK, "the card speaks of this");

  private final char glyph;
  private final Ink ink;
  private final String meaning;

  Sign(char glyph, Ink ink, String meaning) {
    this.glyph = glyph;
    this.ink = ink;
    this.meaning = meaning;
  }

  /** The character, which is one column wide. */
  public char glyph() {
    return glyph;
  }

  /** Its usual colour. */
  public Ink ink() {
    return ink;
  }

  /** For legends and the manual. */
  public String meaning() {
    return meaning;
  }

  /** The sign in front of a few words. */
  public String before(String words) {
    return glyph + " " + words;
  }
}
