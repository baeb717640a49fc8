// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardMark;
import sandstore.lab.card.CardPicture;
import sandstore.lab.card.CardPosition;
import sandstore.shell.view.MarkedScene;
import sandstore.shell.view.PageSection;
import sandstore.shell.view.PageState;
import sandstore.shell.view.Scene;
import sandstore.shell.view.action.FreePaths;
import sandstore.shell.view.action.LabAction;
import sandstore.shell.view.action.LabActions;
import sandstore.shell.view.combined.TerminalMarks;
import sandstore.shell.view.storage.ChunkRows;
import sandstore.shell.view.storage.ChunkSection;
import sandstore.shell.view.storage.LogSection;

/** The terminal and the page mark the same objects: those that {@code marks.txt} lists. */
final class CardMarksTest {
  private record Case(String line, Card card, String selected, String marked) {
    static Case parse(String line) {
      List<String> cells = Splitter.on('|').trimResults().splitToList(line);
      Splitter commas = Splitter.on(", ").omitEmptyStrings();
      var picture =
          new CardPicture(
              "",
              commas
                  .splitToStream(cells.get(0))
                  .map(word -> CardPicture.Part.named(word).orElseThrow())
                  .collect(Collectors.toSet()),
              Optional.empty(),
              commas
                  .splitToStream(cells.get(1))
                  .map(CardMark::parse)
                  .map(Optional::orElseThrow)
                  .toList(),
              0);
      Card card =
          Card.builder(Card.Kind.TEXT)
              .where(new CardPosition("test", "1/1"))
              .picture(picture)
              .build();
      return new Case(line, card, cells.get(2), cells.get(3));
    }

    Map<String, Object> forPage() {
      var fields = new CardFields(card, Optional.empty(), false, Optional.empty());
      return Map.of("card", fields.toMap(), "selected", selected);
    }
  }

  private final Scene scene = MarkedScene.create();

  private static List<Case> cases() throws IOException {
    return Files.readAllLines(NodeScript.FOLDER.resolve("marks.txt")).stream()
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .map(Case::parse)
        .toList();
  }

  @Test
  void theTerminal() throws IOException {
    assertThat(cases())
        .isNotEmpty()
        .allSatisfy(one ->
            assertThat(String.join(", ", TerminalMarks.of(scene.now(), one.card, one.selected)))
                .as(one.line)
                .isEqualTo(one.marked));
  }

  @Test
  void aChunkThatThePageHasSeparatedHasItsOwnActions() {
    var actions =
        new PageActions(
            new LabActions(scene.now().view(), new FreePaths()), () -> ChunkRows.at(scene.now()));
    assertThat(actions.on(Map.of("copy", "node1,u-0-0,3")))
        .extracting(LabAction::line)
        .contains("corrupt node1 u-3-0", "why /big 3");
    assertThat(actions.on(Map.of("copy", "node1,u-0-0,5"))).isEmpty();
  }

  @Test
  void thePage() throws IOException, InterruptedException {
    PageState state = new PageState(0);
    for (PageSection section : List.of(new LogSection(), new ChunkSection())) {
      for (long order = scene.log().first(); order <= scene.log().last(); order++) {
        section.add(state, scene.log().event(order).orElseThrow(), true);
      }
      section.update(state, scene.now().view(), 0);
    }
    List<Case> cases = cases();
    var input = Map.of("view", state.whole(), "cases", cases.stream().map(Case::forPage).toList());
    assertThat(NodeScript.run("marks.mjs", input, "marks.js"))
        .containsExactlyElementsOf(cases.stream().map(Case::marked).toList());
  }
}
