package sandstore.shell;

import java.nio.charset.StandardCharsets;

/**
 * Checks text that Java decoded before the lab could read it: arguments and file names. Java
 * replaces each byte that it cannot decode by U+FFFD, so two names can become equal. Such text is
 * refused.
 */
final class DecodedText {
  private static final char REPLACEMENT = '\uFFFD';

  private DecodedText() {}

  /** False if a byte was replaced, or if half of a surrogate pair is missing. */
  static boolean isText(String text) {
    return text.indexOf(REPLACEMENT) < 0 && StandardCharsets.UTF_8.newEncoder().canEncode(text);
  }

  /**
   * @throws StartException naming the first word that is not text
   */
  static void require(String[] arguments) throws StartException {
    for (String argument : arguments) {
      for (String word : argument.split("\\s")) {
        if (!isText(word)) {
          throw new StartException(
              "'%s' is not text in %s; nothing was run. Commands can be in a file: lab FILE.lab"
                  .formatted(word, Streams.localeCharset()));
        }
      }
    }
  }
}
