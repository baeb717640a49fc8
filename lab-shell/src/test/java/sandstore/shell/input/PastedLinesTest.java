package sandstore.shell.input;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PastedLinesTest {
  @Test
  void everyKindOfLineEndIsOneAndNoneIsAtTheEnd() {
    assertThat(PastedLines.clean("ls\rls\r\nls\nls\r\n \r\n")).isEqualTo("ls\nls\nls\nls");
    assertThat(PastedLines.clean("put ")).isEqualTo("put ");
    assertThat(PastedLines.clean("a\tb\u0007\u001b[31m\u0000")).isEqualTo("a\tb[31m");
    assertThat(PastedLines.clean("\r\n")).isEmpty();
  }

  @Test
  void promptsThatWereCopiedWithTheLinesAreLeftOut() {
    assertThat(PastedLines.clean("lab > up raft\n\nraft node1 t1 (1 bad link) > ls\n> status"))
        .isEqualTo("up raft\n\nls\nstatus");
    assertThat(PastedLines.clean("first-hour 1/6 > next")).isEqualTo("next");
    assertThat(PastedLines.clean("first-hour 1/6 node2 t3 > next")).isEqualTo("next");
    assertThat(PastedLines.clean("put --text '\n> a' /x")).isEqualTo("put --text '\n> a' /x");
    assertThat(PastedLines.clean("expect 3/2 > 1")).isEqualTo("expect 3/2 > 1");
  }
}
