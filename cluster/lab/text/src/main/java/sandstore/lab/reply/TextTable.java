package sandstore.lab.reply;

import java.util.Arrays;
import java.util.Iterator;
import java.util.Locale;
import java.util.regex.Pattern;

/** Aligns the columns of a reply. A cell may have a {@link Style}, which takes no room. Pure. */
public final class TextTable {
  private static final Pattern PLACEHOLDER = Pattern.compile("%(-?)(\\d*)([.\\d]*[a-z])");

  private TextTable() {}

  /**
   * One row. A cell that is too wide moves the cells after it.
   *
   * @param layout as for {@link String#format}, without {@code %%} and without positions
   */
  public static String row(String layout, Object... cells) {
    Iterator<Object> next = Arrays.asList(cells).iterator();
    String widened =
        PLACEHOLDER
            .matcher(layout)
            .replaceAll(
                place -> {
                  String cell = String.valueOf(next.next());
                  int styles = cell.length() - Style.strip(cell).length();
                  return place.group(2).isEmpty()
                      ? "$0"
                      : "%$1" + (Integer.parseInt(place.group(2)) + styles) + "$3";
                });
    return String.format(Locale.ROOT, widened, cells);
  }

  /** The cell, followed by blanks up to this width. */
  public static String pad(Object cell, int width) {
    return cell + " ".repeat(Math.max(0, width - Style.strip(cell.toString()).length()));
  }
}
