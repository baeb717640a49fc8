// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.draw;

import sandstore.lab.view.CopyState;
import sandstore.lab.view.NodeStatus;

/**
 * The signs of the pictures. Each has one meaning, in the terminal, on the page and in exports, so
 * a picture can be read without its colours. The manual's page {@code design.md} lists them.
 */
public enum Sign {
  LEADER(NodeStatus.LEADS.glyph(), '*', Ink.LEADER, "a leader"),
  FOLLOWER(NodeStatus.FOLLOWS.glyph(), 'o', Ink.PLAIN, "a follower or a backup"),
  CANDIDATE(NodeStatus.CAMPAIGNS.glyph(), 'c', Ink.WARN, "a candidate"),
  LEARNER(NodeStatus.LEARNS.glyph(), 'l', Ink.PLAIN, "a learner, which has no vote"),
  DEAD(NodeStatus.GONE.glyph(), 'x', Ink.BAD, "the node's process has ended"),
  WAITS(NodeStatus.PAUSED.glyph(), '=', Ink.WARN, "it waits: a paused node, or a held message"),
  OPEN(NodeStatus.STARTS.glyph(), '~', Ink.WARN, "it has begun, and has not ended yet"),
  UNKNOWN(NodeStatus.UNREACHABLE.glyph(), '?', Ink.WARN, "the lab does not know"),
  DAMAGED(
      NodeStatus.QUARANTINED.glyph(), '!', Ink.BAD, "a problem: a damaged copy, or a faulty node"),
  YES('✔', 'y', Ink.GOOD, "it was granted, committed or checked"),
  NO('✘', 'n', Ink.BAD, "it was refused, or it failed"),
  LOST('╳', 'X', Ink.BAD, "it is lost: a message, a log entry, a copy, or all on a cut link"),
  TIMEOUT('◷', '@', Ink.WARN, "a timeout has run out"),
  FAULT('▲', '^', Ink.WARN, "a fault: it begins here, or it is active"),
  HEALED('△', 'v', Ink.PLAIN, "a fault ends"),
  WALL('║', 'H', Ink.BAD, "a partition: no message passes in either direction"),
  COPY(CopyState.STORED.glyph, '#', Ink.PLAIN, "a copy of a chunk"),
  UNAVAILABLE(
      CopyState.OFFLINE.glyph, '%', Ink.BAD, "a copy on an unavailable node: it does not count"),
  TRASH(
      CopyState.TRASHED.glyph,
      't',
      Ink.DIM,
      "a deleted copy, which is in the node's trash for a while"),
  NONE(CopyState.NONE.glyph, '.', Ink.DIM, "nothing is here"),
  DIFFERS('≠', '/', Ink.WARN, "the logs differ, or differed, at this entry"),
  NOTE('✎', '"', Ink.PLAIN, "a note of the user"),
  FOLDED('⋯', ':', Ink.DIM, "rows or routine messages that are left out here"),
  CAUSE('↑', 'C', Ink.ACCENT, "it happened before the selected row"),
  EFFECT('↓', 'E', Ink.ACCENT, "it happened after the selected row"),
  NEXT('▸', '>', Ink.ACCENT, "the next step, or the selected row"),
  MARK('»', '}', Ink.MARK, "the card speaks of this");

  private final char glyph;
  private final char ascii;
  private final Ink ink;
  private final String meaning;

  Sign(char glyph, char ascii, Ink ink, String meaning) {
    this.glyph = glyph;
    this.ascii = ascii;
    this.ink = ink;
    this.meaning = meaning;
  }

  /** The character, which is one column wide. */
  public char glyph() {
    return glyph;
  }

  /** The character for a terminal without UTF-8. */
  public char ascii() {
    return ascii;
  }

  /** Its usual colour. */
  public Ink ink() {
    return ink;
  }

  /** For legends and the manual. */
  public String meaning() {
    return meaning;
  }

  /** The glyph as a text. */
  public String text() {
    return String.valueOf(glyph);
  }

  /** The sign in front of a few words. */
  public String before(String words) {
    return glyph + " " + words;
  }
}
