// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sandstore.lessons.grade.HandIn;

class FeedbackNamesTest {
  private static FeedbackNames.Recipient student(String id, String name, String... folders) {
    List<HandIn> files =
        Stream.of(folders)
            .map(folder -> new HandIn(List.of(folder, "week1"), Optional.empty(), "", false))
            .toList();
    return new FeedbackNames.Recipient(Roster.Member.of(List.of(id), name), "", Upload.of(files));
  }

  @Test
  void eachIdGetsASafeNameOfItsOwnWhateverTheOthersAre() {
    List<FeedbackNames.Recipient> all =
        Stream.of(
                "x",
                "../x",
                "..",
                ".x",
                "~x",
                "-x",
                "a/b",
                "a\\b",
                "a-b",
                "a b",
                "a:b",
                "rene",
                "ren\u00e9",
                "ren\u00e8",
                "\u674e",
                "\u660e",
                "CON",
                "nul.txt",
                "lpt1",
                "007",
                "7",
                "y".repeat(199) + "1",
                "y".repeat(199) + "2",
                "eve_12_assignsubmission_file_")
            .map(id -> student(id, ""))
            .toList();

    List<String> names = FeedbackNames.of(all);

    assertThat(names.stream().map(name -> name.toLowerCase(Locale.ROOT))).doesNotHaveDuplicates();
    assertThat(names)
        .contains("x.html", "007.html")
        .allMatch(name -> name.matches("[A-Za-z0-9][A-Za-z0-9@._+-]{0,80}\\.html"))
        .noneMatch(name -> name.matches("(?i)(con|nul|lpt1)\\..*|(.*_){3}.*"))
        .isEqualTo(all.stream().map(one -> FeedbackNames.of(List.of(one)).getFirst()).toList());
  }

  @Test
  void moodleGetsAPageOnlyForAnAccountBeyondDoubt() {
    assertThat(
            FeedbackNames.of(
                List.of(
                    student("anna", "", "Anna_Maria M\u00fcller_11_assignsubmission_file_"),
                    student("ben", "Ben Berg"),
                    student("cem", "Cem Can", "Ben Berg_12_assignsubmission_file"),
                    student("dan", "", "D_13_assignsubmission_file", "E_14_assignsubmission_file"),
                    student("fay", "", "F_15_assignsubmission_file"),
                    student("gil", "", "F_15_assignsubmission_file"))))
        .containsExactly(
            "Anna-Maria-Muller_11_assignsubmission_file_feedback.html",
            "ben.html",
            "cem.html",
            "dan.html",
            "fay.html",
            "gil.html");
  }
}
