// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lessons.page.MarkdownText;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonException;
import sandstore.lessons.script.LessonImage;

final class LessonImagesTest {
  private static final String SVG = "<svg xmlns='http://www.w3.org/2000/svg'>%s</svg>";
  private static final String GIF = "R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAICRAEAOw==";

  @TempDir private Path home;
  private Path folder;

  @BeforeEach
  void writeImages() throws IOException {
    folder = Files.createDirectories(home.resolve("course/images")).resolveSibling(".");
    Files.writeString(folder.resolve("images/my map.svg"), SVG.formatted("<g/>"));
    Files.write(folder.resolve("dot.gif"), Base64.getDecoder().decode(GIF));
  }

  private Lesson lesson(String id, String text) throws IOException, LessonException {
    String whole =
        "---\nformat: 6\nid: %s\ntitle: A\ntopology: none\n---\n## A\n%s\n".formatted(id, text);
    Path file = Files.writeString(folder.resolve(id + ".md"), whole);
    return new LessonCatalog(List.of(), List.of()).find(id + ".md", file);
  }

  @Test
  void imagesSurviveAPackAndACopy() throws Exception {
    Lesson first = lesson("a", "![Map](./images/my%20map.svg) ![Dot](dot.gif)");
    Lesson second = lesson("b", "```ask id=q\n![Dot](dot.gif)\nanswer: 1\n```");
    Files.writeString(folder.resolve("images/my map.svg"), SVG.formatted("<path/>"));
    Lesson third = lesson("c", "![Another map](<images/my map.svg>)");
    List<Lesson> all = List.of(first, second, third);
    assertThat(first.images())
        .extracting(LessonImage::type)
        .containsExactly("image/svg+xml", "image/gif");

    Path zip = home.resolve("pack.zip");
    ClassPack.write(all, Files.newOutputStream(zip));
    AddedLessons added = new AddedLessons(home);
    for (Lesson lesson : all) {
      added.keep(lesson);
    }

    for (List<Lesson> read : List.of(LessonCatalog.at(zip, "", note -> {}).all(), added.all())) {
      assertThat(read).map(Lesson::images).isEqualTo(all.stream().map(Lesson::images).toList());
      assertThat(read).map(Lesson::edition).isEqualTo(all.stream().map(Lesson::edition).toList());
    }
    added.keep(lesson("a", "No image."));
    assertThat(added.all()).map(lesson -> lesson.images().size()).containsExactly(0, 1, 1);
  }

  @Test
  void aHandoutGetsOnlyTheImagesThatItShows() throws Exception {
    Lesson lesson =
        lesson(
            "a",
            "```ask id=q\n![A *dot*](dot.gif)\nanswer: 1\n```\n![The answer](images/my%20map.svg)");
    Handout.Paper paper = Handout.of(List.of(lesson), "week 1-images");
    assertThat(paper.images()).containsOnlyKeys("a-1.gif");
    assertThat(String.join("\n", paper.lines())).contains("![A dot](week%201-images/a-1.gif)");
  }

  @Test
  void aTerminalShowsTheCaptionAndTheName() {
    assertThat(MarkdownText.plain("![A map](my%20map.png)"))
        .isEqualTo("[image: A map (my map.png)]");
  }

  @ParameterizedTest
  @CsvSource({
    "gone.png, no such file",
    "https://example.org/a.png, nothing from an address",
    "../outside.svg, inside the lesson's folder",
    "%2E%2E/outside.svg, inside the lesson's folder",
    "/outside.svg, inside the lesson's folder",
    "link.svg, inside the lesson's folder",
    "slides.pdf, ends in .png",
    "text.png, no complete PNG",
    "large.png, at most 2 MiB"
  })
  void anUnusableImageIsNamedWithItsLine(String name, String message) throws IOException {
    Files.createSymbolicLink(
        folder.resolve("link.svg"), Files.writeString(home.resolve("outside.svg"), SVG));
    Files.writeString(folder.resolve("text.png"), "words");
    Files.write(folder.resolve("large.png"), new byte[LessonImage.MOST_BYTES + 1]);
    assertThatThrownBy(() -> lesson("a", "Text.\n\n![A](" + name + ")"))
        .hasMessageStartingWith("a.md:10:1: the image")
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<script>1</script>",
        "<g onload='1'/>",
        "<a href='java&#10;script:1'/>",
        "<a><set attributeName='href' to='javascript:1'/></a>",
        "<image href='other.png'/>",
        "<foreignObject><iframe xmlns='http://www.w3.org/1999/xhtml'/></foreignObject>",
        "<g>"
      })
  void anSvgMustBePassive(String content) throws IOException {
    Files.writeString(folder.resolve("a.svg"), SVG.formatted(content));
    assertThatThrownBy(() -> lesson("a", "![A](a.svg)")).hasMessageContaining("SVG");
  }

  @Test
  void theDtdOfAnSvgIsNotLoaded() throws Exception {
    Files.writeString(
        folder.resolve("a.svg"), "<!DOCTYPE svg SYSTEM 'missing.dtd'>" + SVG.formatted(""));
    assertThat(lesson("a", "![A](a.svg)").images()).hasSize(1);
  }
}
