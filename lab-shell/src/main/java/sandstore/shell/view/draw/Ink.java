package sandstore.shell.view.draw;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The meaning of a cell. A {@link Theme} gives it colours. Colour never carries information alone:
 * the character or the text shows the same.
 */
public enum Ink {
  PLAIN("the ordinary: followers, copies, messages and text"),
  DIM("old, routine, or an explanation"),
  ACCENT("a key, a link, or what you can do next"),
  GOOD("granted, committed or checked"),
  WARN("it waits, is uncertain, or has a fault"),
  BAD("lost, refused or failed"),
  LEADER("the leader"),
  MARK("the one thing that the card speaks of"),
  FRAME("borders and lifelines"),
  TERM_A("the terms 3, 6, 9 and so on"),
  TERM_B("the terms 1, 4, 7 and so on"),
  TERM_C("the terms 2, 5, 8 and so on"),

  // The other inks repeat a meaning in bold, or on a background.
  STRONG,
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
  /** The colours of the terms as background. */
  BLOCK_A,
  BLOCK_B,
  BLOCK_C;

  /** Few hues are left that have no other meaning. */
  public static final int TERMS = 3;

  private final String meaning;

  Ink() {
    this("");
  }

  Ink(String meaning) {
    this.meaning = meaning;
  }

  /** The inks that have a meaning and a colour of their own. */
  public static List<Ink> withMeaning() {
    return Arrays.stream(values()).filter(ink -> !ink.meaning.isEmpty()).toList();
  }

  /** For the manual. It is empty if the ink repeats the meaning of another. */
  public String meaning() {
    return meaning;
  }

  /** Its name on the web page, as a variable and as a class: {@code good}, {@code term-a}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Consecutive terms have different colours. */
  public static Ink term(long term) {
    return values()[TERM_A.ordinal() + (int) (term % TERMS)];
  }

  public static Ink block(long term) {
    return values()[BLOCK_A.ordinal() + (int) (term % TERMS)];
  }
}
