// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class PathPatternTest {
  private static final List<String> NAMES =
      List.of("!", "*", "-", ".a", "7", "B", "[", "]", "^", "a", "a*", "a[1]", "a1", "ab", "😀");

  private static PathPattern typed(String word) {
    return PathPattern.of(CommandLineParser.parse("put " + word).get(0).arguments().get(0));
  }

  private static String matches(String word) {
    return typed(word).alternatives().stream()
        .flatMap(pattern -> NAMES.stream().filter(pattern.names().get(0)::matches))
        .collect(Collectors.joining(" "));
  }

  @Test
  void aSetIsNegatedByACaretOrAnExclamationMark() {
    assertThat(matches("[^a]")).isEqualTo(matches("[!a]")).isEqualTo("! * - 7 B [ ] ^ 😀");
    assertThat(matches("[a^!]")).isEqualTo("! ^ a");
  }

  @Test
  void aSetHasRangesClassesAndPlainSigns() {
    assertThat(matches("[0-9A-C]")).isEqualTo("7 B");
    assertThat(matches("*[[:digit:]]")).isEqualTo("7 a1");
    assertThat(matches("[[:upper:][=a=]]")).isEqualTo("B a");
    assertThat(matches("[]a-]")).isEqualTo("- ] a");
    assertThat(matches("[z-a]")).isEmpty();
    assertThat(matches("[")).isEqualTo("[");
    assertThatThrownBy(() -> matches("[![:digt:]]")).hasMessageContaining("no class [:digt:]");
  }

  @Test
  void onlyADotMatchesALeadingDot() {
    assertThat(List.of("*a", "?a", "[.]a", "[!x]a")).noneMatch(p -> matches(p).contains(".a"));
    assertThat(matches(".*")).isEqualTo(matches("'.'?")).isEqualTo(".a");
  }

  @Test
  void quotesAndBackslashesMakeSignsPlain() {
    assertThat(List.of("a\\*", "'a*'", "\"a*\"", "“a*”")).allMatch(p -> matches(p).equals("a*"));
    assertThat(matches("a[1]")).isEqualTo("a1");
    assertThat(matches("'a['*")).isEqualTo("a[1]");
    assertThat(matches("[\\!a]")).isEqualTo("! a");
    assertThat(matches("[7'-'a]")).isEqualTo("- 7 a");
  }

  @Test
  void aQuotedWordIsNoPattern() {
    assertThat(List.of("a*", "a?", "a[1]", "{a,b}", "it's \\*"))
        .noneMatch(name -> typed(CommandLineParser.quoted(name)).hasWildcard());
  }

  @Test
  void bracesGiveAlternatives() {
    assertThat(matches("a{b,{1,\\*},}")).isEqualTo("ab a1 a* a");
    assertThat(typed("{,a}").alternatives()).containsExactly(new PathPattern("a"));
    assertThat(List.of("{a}", "{a,b", "{a\\,b}")).noneMatch(word -> typed(word).hasWildcard());
    assertThatThrownBy(() -> matches("{a,b}".repeat(40))).isInstanceOf(UsageException.class);
  }

  @Test
  void aPatternWithManyStarsGetsAnAnswer() {
    String name = "a".repeat(200);
    assertThat(new NamePattern("*a".repeat(100) + "b").matches(name)).isFalse();
    assertThat(new NamePattern("*".repeat(4000) + "a").matches(name)).isTrue();
  }
}
