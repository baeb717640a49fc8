// SPDX-License-Identifier: Apache-2.0
package sandstore.fuzz;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Shows what a reader of JSON does with each wrong type in each place, and with broken syntax. A
 * test pins that text, so that another version of the JSON library cannot change it unnoticed.
 */
public final class WrongJson {
  private static final List<String> VALUES =
      List.of(
          "null",
          "{}",
          "[]",
          "true",
          "\"x\"",
          "\"1\"",
          "1.5",
          "2.0",
          "-1",
          "1e30",
          "99999999999999999999");

  /** A string, a number or a word that is not the name of a field. */
  private static final Pattern VALUE =
      Pattern.compile(
          "(\"\\w+\":)?(\"[^\"]*\"(?!:)|(?<=[:,\\[])(-?[0-9.]+|true|false|null))|\"\\w+\":");

  private WrongJson() {}

  /**
   * One line for each outcome.
   *
   * @param valid one object without blanks between its tokens
   * @param reader describes what it has read
   * @param refusal the only exception that the reader may throw
   */
  public static String outcomes(
      String valid, Function<String, ?> reader, Class<? extends RuntimeException> refusal) {
    String usual = String.valueOf(reader.apply(valid));
    Function<String, String> outcome =
        text -> {
          try {
            return difference(usual, String.valueOf(reader.apply(text)));
          } catch (RuntimeException e) {
            if (!refusal.isInstance(e)) {
              throw new AssertionError("no refusal for " + text, e);
            }
            return "refused: " + e.getMessage();
          }
        };
    StringBuilder all = new StringBuilder(valid + "\n" + usual + "\n");
    for (MatchResult place :
        VALUE.matcher(valid).results().filter(m -> m.group(2) != null).toList()) {
      Map<String, List<String>> byOutcome = new LinkedHashMap<>();
      for (String value : VALUES) {
        String text = valid.substring(0, place.start(2)) + value + valid.substring(place.end(2));
        String result = outcome.apply(text).replace(" is " + value + ",", " is VALUE,");
        byOutcome.computeIfAbsent(result, _ -> new ArrayList<>()).add(value);
      }
      all.append(place.group()).append('\n');
      byOutcome.forEach(
          (result, values) -> all.append("  " + String.join(" ", values) + " -> " + result + "\n"));
    }
    brokenSyntax(valid)
        .forEach((what, text) -> all.append(what + " -> " + outcome.apply(text) + "\n"));
    return all.toString();
  }

  private static Map<String, String> brokenSyntax(String valid) {
    String rest = valid.substring(1);
    Map<String, String> texts = new LinkedHashMap<>();
    texts.put("empty", "");
    texts.put("cut off", valid.substring(0, valid.length() - 1));
    texts.put("more text", valid + " 1");
    texts.put("a field twice", "{\"a\":1,\"a\":2," + rest);
    texts.put("an unknown field", "{\"a\":1," + rest);
    texts.put("a comment", "{/* a */" + rest);
    texts.put("single quotes", valid.replace('"', '\''));
    texts.put("deep", "{\"a\":" + "[".repeat(2000) + "]".repeat(2000) + "," + rest);
    return texts;
  }

  /** The part of the second text that differs from the first. */
  private static String difference(String usual, String other) {
    int start = 0;
    int end = 0;
    int shared = Math.min(usual.length(), other.length());
    while (start < shared && usual.charAt(start) == other.charAt(start)) {
      start++;
    }
    while (start + end < shared
        && usual.charAt(usual.length() - 1 - end) == other.charAt(other.length() - 1 - end)) {
      end++;
    }
    return usual.equals(other)
        ? "the same"
        : "read with '" + other.substring(start, other.length() - end) + "'";
  }
}
