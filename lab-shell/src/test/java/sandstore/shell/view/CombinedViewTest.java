// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPicture;
import sandstore.shell.view.ViewOptions.Mode;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.Theme;
import sandstore.shell.view.screen.Frame;
import sandstore.shell.view.screen.KeyActions;
import sandstore.shell.view.storage.ChunkRow;
import sandstore.shell.view.storage.ChunkRows;

/** What the first view and its close-ups show after keys. */
final class CombinedViewTest {
  private static ViewOptions press(Scene scene, String keys) {
    ViewOptions options = ViewOptions.of("all", Theme.DARK);
    for (int i = 0; i < keys.length(); i++) {
      options = KeyActions.press(options, KeyPress.of(keys.charAt(i)), scene.now());
    }
    return options;
  }

  private static String draw(Scene scene, ViewOptions options) {
    return String.join("\n", Frame.draw(new FrameSize(80, 24), scene.now(), options, 0).lines());
  }

  @ParameterizedTest
  @CsvSource({
    "np,pause node1",
    "ni,isolate node1",
    "no,isolate node1; mkdir /dir1 --at node1 &",
    "lx,cut node1 <-> node2",
    "ls,slow node1 <-> node2 200ms",
    "md,deliver node1.3",
    "mx,drop node1.3",
    "mu,dup node1.3",
    "N,step",
    "R,heal holds",
    "H,clock stop"
  })
  void anActionIsACommand(String keys, String command) {
    ViewOptions options = press(Stories.held(), keys);
    assertThat(options.mode()).isEqualTo(Mode.ACTING);
    assertThat(options.interaction().command()).isEqualTo(command);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cxn", "cxx", " nk", "k"})
  void nothingRunsWithoutAYesInThePastOrWithoutASelection(String keys) {
    assertThat(press(Stories.calm(), keys).mode()).isEqualTo(Mode.LOOKING);
  }

  private static Scene appended(Scene scene, String summary) {
    return scene.reports(
        "node1",
        "entries_appended { first: 5 last: 5 terms { first: 5 term: 1 } summaries { %s } }"
            .formatted(summary));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          put    | /a b | kind: 'CommitFile' paths: '/a b'   | true
          put    | /b   | kind: 'CommitFile' paths: '/a /b'  | false
          put    | /b   | kind: 'OpenSession' subject: '/b'  | false
          rename | /a   | kind: 'Rename' paths: ['/a', '/b'] | true
          """)
  void theClientWaitsForTheEntryWithItsPath(String kind, String path, String summary, boolean own) {
    Scene scene =
        Scene.of(3)
            .reports(
                "client",
                "operation_invoked { id: 1 kind: '%s' path: '%s' }".formatted(kind, path));
    String screen = draw(appended(scene, summary), press(scene, ""));
    assertThat(screen.contains("entry 5 in 1 of 3 logs")).as(screen).isEqualTo(own);
  }

  @ParameterizedTest
  @CsvSource({"/dir7, /dir8", "/dir7/a b, /dir8", "/a /dir7, /dir1", "/dir7 old, /dir1"})
  void anActionMakesAFolderThatNoEntryNames(String taken, String free) {
    Scene scene = appended(Scene.of(3), "kind: 'Rename' paths: ['/x', '" + taken + "']");
    assertThat(press(scene, "no").interaction().command()).contains("mkdir " + free + " ");
  }

  @ParameterizedTest
  @CsvSource({
    "n,Details: node1,role +leader",
    "e,Details: entry 5,committed on +node1",
    "c,Details: chunk 0 on node1,'stored +node1, 3 and 4'"
  })
  void aSelectionFillsTheDetails(String key, String heading, String fact) {
    Scene scene = Stories.calm();
    assertThat(draw(scene, press(scene, key))).contains(heading).containsPattern(fact);
  }

  @Test
  void theRowsOfAShortListGoToTheLongOne() {
    Scene scene = Scene.five().surveyed(1, 50);
    List<String> screen =
        Frame.draw(new FrameSize(120, 36), scene.now(), press(scene, ""), 0).lines();
    int logs = Iterables.indexOf(screen, row -> row.startsWith(" Logs "));
    assertThat(screen.get(logs + 3)).startsWith(" Chunks ");
    assertThat(screen.stream().filter(row -> row.contains(".jpg #0"))).hasSizeGreaterThan(5);
  }

  @Test
  void onlyAFaultyLinkCanBeHealed() {
    assertThat(press(Scene.five(), "lh").mode()).isEqualTo(Mode.LOOKING);
    assertThat(press(Scene.five().slow("node2", "node1", 50), "lh").interaction().command())
        .isEqualTo("heal node1 <-> node2");
  }

  @Test
  void theSelectionStaysOnItsEntry() {
    Scene scene = Stories.calm();
    ViewOptions options = press(scene, "2hh");
    assertThat(draw(scene.appended("node1", 6, 9, 1), options)).contains("Entry 3:");
  }

  @Test
  void aRemovedEntryStaysInSight() {
    Scene scene =
        Stories.struck()
            .truncated("node2", 5, 6, 1, "put /lost")
            .after(600_000)
            .appended("node3", 6, 900, 2);
    assertThat(draw(scene, press(scene, ""))).containsPattern("5≠ put /lost +╳t1╳ +╳t1╳");
  }

  @Test
  void aWriteDuringASurveyIsNotUndoneByIt() {
    Scene scene = Scene.five();
    long begun = scene.log().last();
    scene.stored("/new", "00000000000000aa", 5, List.of("node2"));
    assertThat(ChunkRows.at(scene.now())).hasSize(1);
    assertThat(ChunkRows.at(scene.surveyed(begun, 1).now()))
        .extracting(ChunkRow::file)
        .containsExactly("/new", "/photos/summer-2024-00000.jpg");
  }

  @Test
  void eachOfTwentyThousandFilesCanBeReached() {
    Scene scene = Scene.five().surveyed(1, 20_000);
    assertThat(draw(scene, press(scene, "4G")))
        .contains("19998.jpg", "19999.jpg", "to 20000 of 20000");
    assertThat(draw(scene, press(scene, "4/12345"))).contains("12345.jpg").doesNotContain("12346");
  }

  @Test
  void aGroupOfSuspicionsNamesEachNode() {
    Scene scene =
        Scene.five()
            .suspects("node1", "node3")
            .suspects("node2", "node3")
            .suspects("node3", "node1");
    assertThat(draw(scene, press(scene, "5")))
        .contains("node1 and node2 suspect node3; node3 suspects node1");
  }

  @Test
  void anySizeSelectionAndHighlightCanBeDrawn() {
    drawRandomFrames(20);
  }

  @Test
  @Tag("prove")
  void moreRandomFramesCanBeDrawn() {
    drawRandomFrames(80);
  }

  private static void drawRandomFrames(int frames) {
    Random random = new Random(55);
    List<KeyPress> keys =
        Stream.concat(
                "nlmec".chars().mapToObj(c -> KeyPress.of((char) c)),
                Stream.of(
                        KeyPress.Key.UP,
                        KeyPress.Key.DOWN,
                        KeyPress.Key.LEFT,
                        KeyPress.Key.RIGHT,
                        KeyPress.Key.PAGE_DOWN)
                    .map(KeyPress::of))
            .toList();
    for (Scene scene :
        List.of(
            Stories.shared(),
            Stories.struck(),
            Stories.held(),
            Stories.stopped(15),
            Stories.crowd(7),
            Stories.crowd(15),
            Stories.partition().inSites())) {
      ViewOptions options = press(scene, "");
      for (int i = 0; i < frames; i++) {
        options =
            KeyActions.press(options, keys.get(random.nextInt(keys.size())), scene.now())
                .showing(
                    "",
                    Card.NONE.toBuilder()
                        .picture(
                            new CardPicture(
                                "",
                                Set.of(),
                                Stream.of(CardPicture.Part.values()).skip(i % 5).findFirst(),
                                List.of(),
                                0))
                        .build());
        FrameSize size = new FrameSize(60 + random.nextInt(100), 16 + random.nextInt(35));
        assertThat(
                Frame.draw(size, scene.now(), options, random.nextInt(size.rows() / 2 + 1))
                    .lines()
                    .get(1))
            .containsAnyOf("leads", "no leader", "both claim to lead");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "xterm-256color,COLORFGBG,0;15,LIGHT",
    "xterm-256color,LANG,C,NEUTRAL",
    "screen,COLORTERM,truecolor,BASIC",
    "linux,LANG,C,BASIC",
    "linux,NO_COLOR,1,MONO",
    "linux,SANDSTORE_LAB_THEME,dark,DARK"
  })
  void theThemeFitsTheTerminal(String type, String variable, String value, Theme theme) {
    assertThat(ViewSettings.liveTheme("", type, Map.of(variable, value))).isEqualTo(theme);
  }

  @Test
  void oneEntryRemovesSeveralFilesAndALateReportRemovesNone() {
    Scene scene =
        Stories.shared()
            .removed("node1", "/a.txt", 8)
            .removed("node1", "/b.txt", 8)
            .linked("/a.txt", "00000000000000aa", 9)
            .removed("node2", "/a.txt", 8);
    assertThat(ChunkRows.at(scene.now()))
        .extracting(ChunkRow::file)
        .containsExactlyInAnyOrder("/a.txt", "/old.txt");
  }
}
