// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.keyboard;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import sandstore.shell.view.KeyPress;

/** Decodes input for the tests of other packages. */
public final class InputTokens {
  private InputTokens() {}

  /** The tokens of characters that arrive together, before a silence. */
  public static List<InputToken> of(String input) {
    List<InputToken> tokens = new ArrayList<>();
    InputDecoder decoder = new InputDecoder(tokens::add);
    input.chars().forEach(c -> decoder.accept((char) c, code -> false));
    decoder.expire();
    return tokens;
  }

  /** Each key of xterm with each modifier, unless the table gives it a meaning in a view. */
  public static List<String> keysWithoutMeaningInViews() {
    List<String> codes = new ArrayList<>(List.of("ü", "😀"));
    IntStream.range(0, 128).filter(c -> c != '\033').forEach(c -> codes.add(Character.toString(c)));
    for (int modifier = 1; modifier <= 16; modifier++) {
      for (char last : "ABCDEFHPQRS".toCharArray()) {
        codes.addAll(
            modifier == 1
                ? List.of("O" + last, "\033O" + last)
                : List.of("[1;" + modifier + last, "O" + modifier + last));
      }
      for (int key = 1; key <= 34; key++) {
        codes.addAll(
            modifier == 1
                ? List.of("[" + key + "~", "\033[" + key + "~")
                : List.of("[" + key + ";" + modifier + "~"));
      }
    }
    return codes.stream()
        .map(code -> "\033" + code)
        .filter(code ->
            TerminalKey.of(code).filter(key -> key.inView != KeyPress.Key.NOTHING).isEmpty())
        .toList();
  }
}
