package sandstore.lab.reply;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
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
            .replaceAll(place -> {
              String cell = String.valueOf(next.next());
              int styles = cell.length() - Style.strip(cell).length();
              return place.group(2).isEmpty()
                  ? "$0"
                  : "%$1" + (Integer.parseInt(place.group(2)) + styles) + "$3";
            });
    return String.format(Locale.ROOT, widened, cells);
  }

  /** Rows whose columns are as narrow as their cells allow. All but the first align right. */
  public static List<String> ofNumbers(List<List<String>> rows) {
    StringBuilder layout = new StringBuilder();
    for (int i = 0; i < rows.get(0).size(); i++) {
      int column = i;
      int width =
          rows.stream().mapToInt(row -> Style.strip(row.get(column)).length()).reduce(1, Math::max);
      layout.append(column == 0 ? "%-" : "  %").append(width).append('s');
    }
    return rows.stream().map(cells -> row(layout.toString(), cells.toArray())).toList();
  }

  /** The cell, followed by blanks up to this width. */
  public static String pad(Object cell, int width) {
    return cell + " ".repeat(Math.max(0, width - Style.strip(cell.toString()).length()));
  }
}
