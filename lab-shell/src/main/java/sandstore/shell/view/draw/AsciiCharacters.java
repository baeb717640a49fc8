package sandstore.shell.view.draw;

import java.util.Arrays;
import java.util.stream.Collectors;

/** An ASCII character for each character of the views, for locales without UTF-8. */
final class AsciiCharacters {
  /** Pairs of a character and its replacement, for all that is no {@link Sign}. */
  private static final String PAIRS =
      """
      ─- ━= ┄- │| ┃H ┆: ┊: ╭. ╮. ╰' ╯' ┏# ┓# ┗# ┛# █# ▐[ ▌]
      ░. ▒% ▓# ▁_ ▂. ▃, ▄- ▅= ▆+ ▇* ▶> ◀< ◂< ▼v →> ←< ↔=
      ═= ┼+ ├+ ┤+ ┬+ ┴+ ▪# ▫o ╌- ╎: ›> ┸+ ◆d –- «<
      ×x ┠+ ┨+ ┈- ┣+ ┫+ ╂+ ±~
      """
          + Arrays.stream(Sign.values())
              .map(sign -> "" + sign.glyph() + sign.ascii())
              .collect(Collectors.joining());

  private AsciiCharacters() {}

  static String of(String cell) {
    char c = cell.length() == 1 ? cell.charAt(0) : '?';
    if (c < 128) {
      return String.valueOf(c);
    }
    if (c >= '\u2800' && c <= '\u28ff') { // dots
      return c == '\u2800' ? " " : ".";
    }
    int pair = PAIRS.indexOf(c);
    return pair < 0 ? "?" : PAIRS.substring(pair + 1, pair + 2);
  }
}
