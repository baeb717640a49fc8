package sandstore.shell.view.draw;

/**
 * The meaning of a cell. A {@link Theme} gives it colours. Colour never carries information alone:
 * the character or the text shows the same.
 */
public enum Ink {
  PLAIN,
  DIM,
  STRONG,
  /** Names of keys, ids, links to follow. */
  ACCENT,
  GOOD,
  WARN,
  BAD,
  LEADER,
  /** Borders and separator lines. */
  FRAME,
  /** The border of the pane that has the keys. */
  FOCUS,
  TITLE,
  /** The lines at the top and at the bottom. */
  BAR,
  BAR_STRONG,
  BAR_WARN,
  BAR_BAD,
  /** Under the cursor. */
  CURSOR,
  /** An object that a card speaks of. */
  MARK,
  TERM_A,
  TERM_B,
  TERM_C,
  TERM_D,
  TERM_E,
  TERM_F,
  /** The colours of the terms as background. */
  BLOCK_A,
  BLOCK_B,
  BLOCK_C,
  BLOCK_D,
  BLOCK_E,
  BLOCK_F;

  private static final int TERMS = 6;

  /** Consecutive terms have different colours. */
  public static Ink term(long term) {
    return values()[TERM_A.ordinal() + (int) (term % TERMS)];
  }

  public static Ink block(long term) {
    return values()[BLOCK_A.ordinal() + (int) (term % TERMS)];
  }

  boolean isBlock() {
    return compareTo(BLOCK_A) >= 0;
  }
}
