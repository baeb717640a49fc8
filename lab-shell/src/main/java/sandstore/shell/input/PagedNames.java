package sandstore.shell.input;

import com.google.common.base.Strings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Reads names from a sorted list that comes in pages. If there is more than one page, it finds the
 * common beginning of all names with a few small requests, since JLine inserts that beginning: it
 * asks for one name after all those that begin like the first page.
 *
 * @param pages returns at most this many names after the given one, and whether more follow
 */
record PagedNames(BiFunction<String, Integer, FolderListing.Names> pages) {
  /** Sorts after every character of a name. */
  private static final char LAST = '\uffff';

  FolderListing.Names beginning(String begin) {
    FolderListing.Names first = page(before(begin), FolderListing.MOST, begin);
    if (!first.more()) {
      return first;
    }
    List<String> names = new ArrayList<>(first.names());
    String common = first.common();
    while (common.length() > begin.length()) {
      List<String> beyond = page(common + LAST, 1, begin).names();
      if (beyond.isEmpty()) {
        break;
      }
      names.addAll(beyond);
      common = Strings.commonPrefix(common, beyond.get(0));
    }
    return new FolderListing.Names(names, true);
  }

  private FolderListing.Names page(String after, int limit, String begin) {
    FolderListing.Names page = pages.apply(after, limit);
    List<String> fitting = page.names().stream().filter(n -> n.startsWith(begin)).toList();
    return new FolderListing.Names(fitting, page.more() && fitting.size() == page.names().size());
  }

  /** A text that sorts right before all names with this beginning. */
  private static String before(String begin) {
    int last = begin.length() - 1;
    return last < 0 ? "" : begin.substring(0, last) + (char) (begin.charAt(last) - 1) + LAST;
  }
}
