// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.text;

import java.util.Collection;
import java.util.List;

/** Writes counts and lists in English. Pure. */
public final class English {
  private English() {}

  /** {@code 1 node}, {@code 2 nodes}, {@code 0 copies}: for a noun with a regular plural. */
  public static String count(long n, String noun) {
    boolean ies = noun.endsWith("y") && noun.matches(".*[^aeiou]y");
    return count(n, noun, ies ? noun.substring(0, noun.length() - 1) + "ies" : noun + "s");
  }

  /** The same for any words: {@code 1 chunk is}, {@code 2 chunks are}. */
  public static String count(long n, String one, String many) {
    return n + " " + (n == 1 ? one : many);
  }

  /** {@code a, b and c}; empty if there is no item. */
  public static String and(Collection<?> items) {
    return list(items, " and ");
  }

  /** {@code a, b or c}; empty if there is no item. */
  public static String or(Collection<?> items) {
    return list(items, " or ");
  }

  /** The end of a shortened list, with a leading blank: {@code and 7 more}; empty below 1. */
  public static String andMore(long leftOut) {
    return leftOut > 0 ? " and " + leftOut + " more" : "";
  }

  private static String list(Collection<?> items, String conjunction) {
    List<String> all = items.stream().map(String::valueOf).toList();
    int last = all.size() - 1;
    return last < 1
        ? String.join("", all)
        : String.join(", ", all.subList(0, last)) + conjunction + all.get(last);
  }
}
