// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.draw;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sandstore.lab.view.CopyState;
import sandstore.lab.view.NodeStatus;
import sandstore.lessons.course.CourseMap;
import sandstore.shell.view.NodeSymbol;

/** One sign and one colour have one meaning. */
class DesignTest {
  private static final List<Sign> SIGNS = List.of(Sign.values());

  /** The sum of the differences in red, green and blue that tells two colours apart. */
  private static final int DISTANCE = 80;

  @Test
  void noTwoSignsLookAlike() {
    assertThat(SIGNS).extracting(Sign::glyph).doesNotHaveDuplicates();
    assertThat(SIGNS).extracting(Sign::ascii).doesNotHaveDuplicates();
    assertThat(SIGNS).extracting(Sign::meaning).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @EnumSource
  void aSignFillsOneCellAlsoInAscii(Sign sign) {
    assertThat(Glyphs.width(sign.text())).isOne();
    assertThat(AsciiCharacters.of(sign.text())).isEqualTo("" + sign.ascii()).matches("[!-~]");
    assertThat(sign.ink()).isIn(Ink.withMeaning());
  }

  @Test
  void theRepliesOfCommandsUseTheSameSigns() {
    for (NodeStatus status : NodeStatus.values()) {
      assertThat(NodeSymbol.valueOf(status.name()).glyph).isEqualTo(status.glyph());
    }
    assertThat(
            Stream.of(CopyState.WRITING, CopyState.CORRUPT, CopyState.MISSING, CopyState.UNKNOWN)
                .map(state -> state.glyph))
        .containsExactly(
            Sign.OPEN.glyph(), Sign.DAMAGED.glyph(), Sign.LOST.glyph(), Sign.UNKNOWN.glyph());
    assertThat(CourseMap.State.values())
        .extracting(CourseMap.State::symbol)
        .containsExactly(Sign.NONE.text(), Sign.OPEN.text(), Sign.YES.text());
  }

  @ParameterizedTest
  @EnumSource(names = {"DARK", "LIGHT", "COLOUR_BLIND", "NEUTRAL"})
  void noTwoMeaningsShareAColour(Theme theme) {
    Set<Ink> coloured = EnumSet.copyOf(Ink.withMeaning());
    coloured.removeAll(Set.of(Ink.PLAIN, Ink.DIM, Ink.FRAME));
    for (Set<Ink> pair : Sets.combinations(coloured, 2)) {
      int[] rgb = pair.stream().mapToInt(ink -> colour(ink, theme)).toArray();
      int distance =
          IntStream.of(0, 8, 16)
              .map(shift -> Math.abs(((rgb[0] >> shift) & 0xff) - ((rgb[1] >> shift) & 0xff)))
              .sum();
      assertThat(distance).as("%s", pair).isGreaterThanOrEqualTo(DISTANCE);
    }
    assertThat(colour(Ink.TITLE, theme)).isEqualTo(colour(Ink.PLAIN, theme));
  }

  /** WCAG asks for a contrast of 4.5, and of 3 for bold text. */
  @ParameterizedTest
  @EnumSource(names = {"DARK", "LIGHT", "COLOUR_BLIND"})
  void eachTextIsReadable(Theme theme) {
    for (Ink ink : EnumSet.complementOf(EnumSet.of(Ink.FRAME))) {
      Theme.Look look = theme.look(ink);
      assertThat(Palette.contrast(colour(ink, theme), Palette.background(look, theme)))
          .as("%s", ink)
          .isGreaterThan(look.bold() ? 3 : 4.5);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"DARK", "LIGHT"})
  void theNeutralThemeIsReadableOnBothBackgrounds(Theme terminal) {
    for (Ink ink : EnumSet.complementOf(EnumSet.of(Ink.PLAIN))) {
      Theme.Look look = Theme.NEUTRAL.look(ink);
      assertThat(
              Palette.contrast(
                  Palette.foreground(look, terminal), Palette.background(look, terminal)))
          .as("%s", ink)
          .isGreaterThan(3);
    }
  }

  private static int colour(Ink ink, Theme theme) {
    return Palette.foreground(theme.look(ink), theme);
  }
}
