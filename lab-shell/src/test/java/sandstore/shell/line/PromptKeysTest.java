// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.line;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sandstore.shell.keyboard.InputTokens;
import sandstore.shell.keyboard.Keyboard;
import sandstore.shell.keyboard.TerminalKey;

/** Types each code of the table of keys into the line editor. */
final class PromptKeysTest {
  private static String lineAfter(String type, String keys) throws IOException {
    var in = new ByteArrayInputStream((keys + "\r").getBytes(UTF_8));
    try (Terminal terminal =
        new DumbTerminal("keys", type, in, OutputStream.nullOutputStream(), UTF_8)) {
      terminal.setSize(Size.of(80, 24));
      LabReader reader = new LabReader(Keyboard.attachTo(terminal), false);
      reader.bindKeys();
      reader.getHistory().add("ab cdef older");
      return reader.readLine("> ");
    }
  }

  /** What a key and then x make of the line "ab cdef", with the cursor before e. */
  private static String expected(TerminalKey key) {
    return switch (key) {
      case UP -> "ab cdef olderx";
      case RIGHT -> "ab cdexf";
      case LEFT -> "ab cxdef";
      case HOME -> "xab cdef";
      case END, WORD_RIGHT -> "ab cdefx";
      case INSERT, DELETE -> "ab cdxf";
      case WORD_LEFT -> "ab xcdef";
      case DELETE_WORD -> "ab cdx";
      case BACKSPACE_WORD -> "ab xef";
      case BACKSPACE -> "ab cxef";
      case ENTER -> "ab cdef";
      default -> "ab cdxef";
    };
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"INTERRUPT", "SUSPEND"})
  void eachCodeEditsTheLine(TerminalKey key) throws IOException {
    for (String type : List.of("xterm", "screen")) {
      for (String code : key.codes) {
        assertThat(lineAfter(type, "ab cdef\002\002" + code + "x"))
            .as("%s in %s", code.replace('\033', '^'), type)
            .isEqualTo(expected(key));
      }
    }
  }

  @Test
  void noOtherKeyTypesIntoAnEmptyLine() throws IOException {
    List<String> keys =
        InputTokens.keysWithoutMeaningInViews().stream()
            .filter(code -> !code.matches("\\e[.<>]")) // they read the history
            .toList();
    assertThat(lineAfter("xterm", String.join("", keys))).isEmpty();
  }

  @Test
  void theKeypadTypesItsSigns() throws IOException {
    assertThat(lineAfter("xterm", "pqrstuvwxy jklmnoXMp".replaceAll("[ -~]", "\033O$0")))
        .isEqualTo("0123456789 *+,-./=");
  }

  @Test
  void aWordAfterEscapeIsTyped() throws IOException {
    assertThat(lineAfter("xterm", "\033bench\033 -\033size")).isEqualTo("bench -size");
  }
}
