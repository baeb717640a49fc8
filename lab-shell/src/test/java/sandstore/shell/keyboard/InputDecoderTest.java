// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.keyboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class InputDecoderTest {
  private final List<InputToken> tokens = new ArrayList<>();
  private final InputDecoder decoder = new InputDecoder(tokens::add);

  /** A third of a second passes after each part. Returns what a line editor gets. */
  private String send(String... parts) {
    tokens.clear();
    for (String part : parts) {
      part.chars().forEach(c -> decoder.accept((char) c, code -> false));
      if (decoder.timeoutMillis() > 0 && decoder.timeoutMillis() < 333) {
        decoder.expire();
      }
    }
    return tokens.stream()
        .map(InputToken::forEditor)
        .collect(Collectors.joining())
        .replace(InputToken.EDITOR_ESCAPE, "<Esc>");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[?62;22c",
        "[>41;379;0c",
        "[24;80R",
        "[?2026;2$y",
        "[4;2$y",
        "[I",
        "[O",
        "[<0;5;5M",
        "[M af",
        "[8;24;80t",
        "]11;rgb:fafa/fafa/fafa\033\\",
        "]10;rgb:fa/fa/fa\007",
        "P>|tmux 3.3a\033\\",
        "P1$r0m\033\\",
        "_Gi=1;OK\033\\"
      })
  void aReplyTypesNothingWhereverItIsSplit(String code) {
    String reply = "\033" + code;
    for (int at = 0; at <= reply.length(); at++) {
      assertThat(send("s" + reply.substring(0, at), reply.substring(at) + "t"))
          .as("split at %s", at)
          .isEqualTo(at == 1 ? "s<Esc>t" : "st");
    }
    assertThat(send(reply.chars().mapToObj(Character::toString).toArray(String[]::new)))
        .isEqualTo("<Esc>");
  }

  @Test
  void keysAfterEscapeStayKeys() {
    assertThat(send("\033", "status")).isEqualTo("<Esc>status");
    assertThat(send("\033", "]]")).isEqualTo("<Esc>]]");
    assertThat(send("\033\033", "\r")).isEqualTo("<Esc><Esc>\r");
    assertThat(send("\033Put")).isEqualTo("<Esc>Put");
    assertThat(send("\033s", "3 ls")).isEqualTo("<Esc>s3 ls");
    assertThat(send("\033\033f", "ind")).isEqualTo("<Esc><Esc>find");
    assertThat(send("\033\033[?62c")).isEqualTo("<Esc>");
  }

  @Test
  void enterEndsAnIncompleteReply() {
    assertThat(send("\033]11;rgb:fa", "\rls")).isEqualTo("\rls");
  }

  @Test
  void aSlowPasteIsOneToken() {
    assertThat(send("\033[20", "0~ka", "f\r\033", "[201~")).isEqualTo("\033[200~kaf\r\033[201~");
    assertThat(tokens).hasSize(1);
  }
}
