// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.keyboard;

import java.util.ArrayList;
import java.util.List;

/** Decodes input for the tests of other packages. */
public final class InputTokens {
  private InputTokens() {}

  /** The tokens of characters that arrive together, before a silence. */
  public static List<InputToken> of(String input) {
    List<InputToken> tokens = new ArrayList<>();
    InputDecoder decoder = new InputDecoder(tokens::add);
    input.chars().forEach(c -> decoder.accept((char) c));
    decoder.expire();
    return tokens;
  }
}
