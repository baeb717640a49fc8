// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ReplyPaneTest {
  @Test
  void aReplyThatIsCutBeginsWithAHeading() {
    List<String> votes = List.of("term 1", "  node1", "  node2", "term 2", "  node3", "node1");

    List<String> drawn = ReplyPane.draw(votes, "", 80, 7, 1).lines();

    assertThat(drawn.get(0)).contains("the last 3 of 6 lines");
    assertThat(drawn.subList(1, 5))
        .map(String::strip)
        .containsExactly("term 2", "node3", "node1", "");
  }

  @Test
  void aLongListUsesAllItsRoom() {
    assertThat(ReplyPane.linesToShow(List.of("help", " a", " b", " c", " d"), 4)).isEqualTo(4);
  }
}
