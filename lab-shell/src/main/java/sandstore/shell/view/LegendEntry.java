package sandstore.shell.view;

import sandstore.shell.view.draw.Sign;

/**
 * The meaning of a sign in a view.
 *
 * @param sign as it is drawn, or an example; at most 14 columns
 * @param meaning at most one sentence
 */
public record LegendEntry(String sign, String meaning) {

  /** A sign with its general meaning. */
  public static LegendEntry of(Sign sign) {
    return of(sign, sign.meaning());
  }

  /** A sign, and what its meaning amounts to in one view. */
  public static LegendEntry of(Sign sign, String here) {
    return new LegendEntry(String.valueOf(sign.glyph()), here);
  }
}
