// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import sandstore.lessons.grade.ItemResult;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.grade.ItemResult.Share;
import sandstore.lessons.grade.LessonItem;

class FeedbackPageTest {
  private static final Assignment.Entry ENTRY =
      new Assignment.Entry(LessonItem.anyWork("quiz", List.of()), 10, "");

  private static String page(ItemResult result, StudentGrade.Lateness time) {
    DueDate due = new DueDate(ZonedDateTime.parse("2027-01-15T23:59Z[UTC]"), 1.5, true);
    Assignment assignment =
        new Assignment(
            "A <b>",
            true,
            "",
            "",
            5,
            Optional.of(due),
            AttemptRule.BEST,
            List.of(ENTRY),
            "",
            List.of(),
            List.of());
    StudentGrade grade =
        StudentGrade.of(
            assignment,
            Roster.Member.of(List.of("<i>"), "Eve & Co"),
            "from ben",
            List.of(ItemGrade.of(ENTRY, result)),
            List.of("the same program as ben's"),
            time);
    return FeedbackPage.of(assignment, new AnswerText(assignment.items()), grade, List.of(result));
  }

  @Test
  void hasTheExpectedAnswerAndTheChartButNoAddress() {
    Share share =
        new Share("question p", Outcome.MISSED, "the answer 9 is wrong")
            .answering("See ![the plot](p.png) <img src=x>", "9", "3 to 5 ms. A `put` *waits*.");

    String page =
        page(ItemResult.of(List.of(share)).withChart("<svg></svg>"), StudentGrade.Lateness.NONE);

    assertThat(page)
        .containsSubsequence("the plot", "<code>put</code> <em>waits</em>", "<svg></svg>")
        .contains("A &lt;b&gt;", "Eve &amp; Co (&lt;i&gt;)", "3 to 5 ms")
        .doesNotContain("<img", "p.png", "ben");
  }

  @Test
  void saysWhereAPenaltyComesFrom() {
    ItemResult full = ItemResult.of(Outcome.EARNED, "");
    String time = "2027-01-17 10:00 UTC, by the platform's list";

    assertThat(page(full, new StudentGrade.Lateness("", "", time, 2, 3, "")))
        .containsSubsequence("\u22123", "7 of 10", time, "2027-01-15 23:59 UTC", "2 days")
        .contains("each day that has begun costs 1.5");
    assertThat(page(full, new StudentGrade.Lateness("", "", time, 2, 0, "You were ill.")))
        .contains("0 points, as your teacher decided", "You were ill.");
  }
}
