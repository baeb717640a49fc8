// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sandstore.lessons.page.MarkdownTree;

class ClassReportTest {
  @Test
  void namesAndRemarksStayText() {
    for (String name :
        List.of(
            "<b>eve</b>",
            "<!-- x",
            "![x](y)",
            "a\\|b",
            "`c`",
            "**d**",
            "__e__",
            "&amp;",
            "# f",
            "1. g",
            "- h",
            "> i",
            "~~~",
            "j\\")) {
      var submission = new GradedSubmission(name, List.of(), 0, true, List.of(name));
      String page = String.join("\n", new ClassReport(List.of(), List.of(submission)).lines());
      assertThat(MarkdownTree.of(page).toString())
          .contains("[tr, [td, " + name + "], [td, 0]", "[li, [p, " + name + ": " + name + "]]");
    }
  }

  @Test
  void namesStayTextInASpreadsheet() {
    var all =
        Stream.of("=1+1", "@x", "007", "May 5", "a;=1", "Müller, \"Eva\"")
            .map(name -> new GradedSubmission(name, List.of(), 0, true, List.of()))
            .toList();
    assertThat(
            new ClassReport(List.of(), all)
                .csv()
                .lines()
                .skip(1)
                .map(row -> row.replace(",0,0,0,0,0,0,0,\"\"", "")))
        .containsExactly(
            "\"'=1+1\"",
            "\"'@x\"",
            "\"'007\"",
            "\"'May 5\"",
            "\"a;'=1\"",
            "\"Müller, \"\"Eva\"\"\"");
  }
}
