// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jline.utils.NonBlocking;
import org.jline.utils.NonBlockingPumpReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.shell.keyboard.Keyboard;
import sandstore.shell.keyboard.TerminalKey;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Stories;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Theme;

final class KeyReaderTest {
  private static List<TerminalInput> read(String text) throws IOException {
    try (NonBlockingPumpReader input = NonBlocking.nonBlockingPumpReader()) {
      Keyboard keyboard = new Keyboard(input);
      var writer = input.getWriter();
      writer.write(text);
      writer.flush();
      List<TerminalInput> all = new ArrayList<>();
      for (var token = keyboard.next(1, code -> true);
          token.isPresent();
          token = keyboard.next(1, code -> true)) {
        all.add(KeyReader.read(token.get()));
      }
      return all;
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[3~",
        "[15~",
        "[1;5D",
        "[1;2A",
        "OP",
        "[[A",
        "[3$",
        "[<2;5;5M",
        "[99999999999;1u",
        "]10;k\007"
      })
  void noPartOfAnUnknownSequenceBecomesAKey(String code) throws IOException {
    assertThat(read("\033" + code + "q"))
        .map(input -> ((TerminalInput.Keystroke) input).key())
        .containsExactly(KeyPress.of(KeyPress.Key.NOTHING), KeyPress.of('q'));
  }

  @Test
  void readsTheMouseAndTheBackground() throws IOException {
    assertThat(
            read(
                "\033[<0;300;2M\033[M#!\"\033]11;rgb:fdfd/f6f6/e3e3\033\\\033]11;rgb:00/2b/36\007"))
        .containsExactly(
            new TerminalInput.Mouse(TerminalInput.Gesture.PRESS, 299, 1),
            new TerminalInput.Mouse(TerminalInput.Gesture.RELEASE, 0, 1),
            new TerminalInput.Background(true),
            new TerminalInput.Background(false));
  }

  @Test
  void aFilterTakesAnyLetterAndAPasteIsNoKey() throws IOException {
    ViewSession session =
        new ViewSession(Stories.calm()::now, null, ViewOptions.of("all", Theme.DARK));
    read("\033[200~nkq\033[201~/ü日😀😀\177").forEach(session::accept);
    assertThat(session.options().filter()).isEqualTo("ü日😀");
    assertThat(session.options().selection()).isNull();
  }

  @ParameterizedTest
  @EnumSource
  void eachCodeOfTheTableIsItsKey(TerminalKey key) throws IOException {
    for (String code : key.codes) {
      assertThat(
              read(code + "\033Oq").stream().map(input -> ((TerminalInput.Keystroke) input).key()))
          .containsExactly(KeyPress.of(key.inView), KeyPress.of('1'));
    }
  }
}
