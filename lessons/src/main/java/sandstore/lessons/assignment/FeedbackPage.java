// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.xml.XmlEscapers;
import java.util.List;
import java.util.regex.Pattern;
import sandstore.lab.reply.Markup;
import sandstore.lessons.assignment.ItemGrade.ShareGrade;
import sandstore.lessons.grade.Item;
import sandstore.lessons.grade.ItemResult;
import sandstore.lessons.grade.LessonItem;
import sandstore.lessons.page.MarkdownTree;
import sandstore.wire.text.English;

/**
 * One student's feedback, as a page of HTML that needs no other file. Pure.
 *
 * <ul>
 *   <li>It names no other student. So it has no remark of the teacher's report, and no path of a
 *       submission.
 *   <li>The same grade gives the same bytes.
 * </ul>
 */
final class FeedbackPage {
  private static final String UNDECIDED = "not decided yet";

  /** The rest of such a reason is the id in a foreign file, or a path of the teacher's machine. */
  private static final Pattern FOREIGN =
      Pattern.compile("(?<=was recorded by |is the work of ).*|(?<=it cannot be read): .*");

  private static final String HEAD =
      """
      <!DOCTYPE html>
      <html lang="en">
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
      <style>
      :root { color-scheme: light dark; --dim: #59636e; --line: #d1d9e0; --shade: #f3f5f7;
        --earned: #17692f; --lost: #b3261e; --open: #855c00; color: #1f2328; background: #fff }
      @media screen and (prefers-color-scheme: dark) {
        :root { --dim: #a3adb8; --line: #3d444d; --shade: #20262d; --earned: #62cf7e;
          --lost: #ff9188; --open: #e8bd52; color: #e6edf3; background: #12161b } }
      body { font: 1rem/1.5 system-ui, sans-serif; max-width: 46rem; margin: 0 auto;
        padding: 1rem 1rem 3rem; overflow-wrap: anywhere }
      h1 { font-size: 1.5rem; line-height: 1.25; margin: 1rem 0 .25rem }
      h2 { font-size: 1.2rem; margin: 2.5rem 0 .5rem }
      h3 { font-size: 1rem; margin: 0 }
      p, ul, ol, dl, pre { margin: .35rem 0 }
      .row { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 0 1rem;
        break-after: avoid }
      .row > :last-child { margin-left: auto }
      .share, .sum { border-top: 1px solid var(--line); padding: .45rem 0; break-inside: avoid }
      .sum { margin: 0 }
      .earned { color: var(--earned) } .lost { color: var(--lost) } .open { color: var(--open) }
      dl { display: grid; grid-template-columns: 8.5rem minmax(0, 1fr); gap: .25rem 1rem }
      dt, figcaption, .dim { color: var(--dim) }
      dd { margin: 0 } dd > p:first-child { margin-top: 0 } dd > p:last-child { margin-bottom: 0 }
      pre { background: var(--shade); padding: .6rem .8rem; white-space: pre-wrap }
      td { padding-right: 1rem }
      figure { margin: 1rem 0; break-inside: avoid }
      svg { display: block; width: 100%; height: auto }
      @media screen and (max-width: 34rem) { dl { display: block } dd { margin-bottom: .35rem } }
      @media print { body { font-size: 10.5pt; padding: 0 } svg { max-height: 22cm } }
      </style>
      """;

  private final StringBuilder page = new StringBuilder(HEAD);
  private final AnswerText answers;

  private FeedbackPage(AnswerText answers) {
    this.answers = answers;
  }

  /** Takes one result for each item of the assignment. */
  static String of(
      Assignment assignment, AnswerText answers, StudentGrade grade, List<ItemResult> results) {
    FeedbackPage html = new FeedbackPage(answers);
    html.summary(assignment, grade);
    for (int i = 0; i < results.size(); i++) {
      html.item(assignment.entries().get(i).item(), grade.items().get(i), results.get(i).chart());
    }
    return html.page + "</html>\n";
  }

  private void summary(Assignment assignment, StudentGrade grade) {
    element("title", "Feedback: " + assignment.title());
    element("h1", assignment.title());
    element("p", Roster.Member.of(List.of(grade.student()), grade.name()).label());
    for (ItemGrade item : grade.items()) {
      row("p class=\"row sum\"", item.item(), points(item.points(), item.unknown(), item.of()));
    }
    StudentGrade.Lateness time = grade.handedIn();
    if (time.penalty() > 0) {
      row(
          "p class=\"row sum\"",
          "late penalty",
          span("lost", "\u2212" + Points.text(time.penalty())));
    }
    row(
        "h3 class=\"row sum\"",
        "Total",
        grade.unknown() == 0 && grade.result().equals(StudentGrade.PASSED)
            ? span("earned", grade.shown() + " of " + Points.text(assignment.points()))
            : points(grade.points(), grade.unknown(), assignment.points()));
    page.append("<dl>\n");
    fact(
        "Result",
        "%s; the pass mark is %s"
            .formatted(
                grade.result().equals(StudentGrade.UNDECIDED) ? UNDECIDED : grade.result(),
                inPoints(assignment.passMark())));
    fact("Handed in", time.text());
    assignment.deadline().ifPresent(deadline -> lateness(deadline, time));
    page.append("</dl>\n");
  }

  private void lateness(DueDate deadline, StudentGrade.Lateness time) {
    fact("Due", DueDate.text(deadline.due()));
    if (time.daysLate() > 0) {
      boolean byRule = time.penalty() == deadline.penaltyFor(time.daysLate());
      String perDay = "; each day that has begun costs " + inPoints(deadline.penalty());
      fact(
          "Late",
          "%s, with a penalty of %s%s"
              .formatted(
                  English.count(time.daysLate(), "day"),
                  inPoints(time.penalty()),
                  !byRule ? ", as your teacher decided" : deadline.perDay() ? perDay : ""));
    }
    fact("Comment", time.comment());
  }

  private void item(Item item, ItemGrade grade, String chart) {
    row("h2 class=\"row\"", grade.item(), points(grade.points(), grade.unknown(), grade.of()));
    if (grade.decided()) {
      element("p", "Your teacher has set these points. They replace the lab's results below.");
    }
    page.append("<dl>\n");
    fact("Comment", grade.comment());
    page.append("</dl>\n");
    String before = "";
    for (ShareGrade share : grade.shares()) {
      share(item, share, grade.decided(), share.answer() == null && share.reason().equals(before));
      before = share.reason();
    }
    if (!grade.notes().isEmpty()) {
      page.append("<div class=\"share\"><h3>The lab's notes</h3><ul>\n");
      grade.notes().forEach(note -> element("li", note));
      page.append("</ul></div>\n");
    }
    if (!chart.isEmpty()) {
      page.append("<figure><figcaption>Your own run</figcaption>\n");
      page.append(chart).append("</figure>\n");
    }
    if (!grade.command().isEmpty()) {
      page.append("<div class=\"share\"><h3>See it yourself</h3>\n");
      element(
          "p",
          "Unpack the zip file that you handed in, open a terminal in the unpacked folder, and type:");
      element("pre", grade.command());
      page.append("</div>\n");
    }
  }

  /**
   * Adds a task, a question or a stage.
   *
   * @param replaced whether the teacher's points for the whole item count in its place
   * @param repeated whether the share before it has the same reason
   */
  private void share(Item item, ShareGrade share, boolean replaced, boolean repeated) {
    page.append("<div class=\"share\">\n");
    if (!share.name().isEmpty()) {
      row(
          "h3 class=\"row\"",
          share.name(),
          replaced && share.unknown() > 0
              ? ""
              : points(share.points(), share.unknown(), share.of()));
    }
    ItemResult.Answer answer = share.answer();
    page.append(answer == null ? "" : html(answer.question())).append("<dl>\n");
    if (answer != null) {
      String said = answers.of(item.title(), share.name(), answer.said());
      markdownFact(
          item instanceof LessonItem ? "Your first answer" : "Your answer",
          answer.said().isEmpty() ? "none" : said);
      markdownFact("Expected", answer.expected());
    }
    if (!repeated) {
      fact("Why", reason(share));
    }
    fact("Comment", share.comment());
    page.append("</dl>");
    if (repeated && !share.reason().isEmpty()) {
      page.append("<p class=\"dim\">For the same reason.</p>");
    }
    page.append("</div>\n");
  }

  /** Empty if the answers on the page say it all. */
  private static String reason(ShareGrade share) {
    ItemResult.Answer answer = share.answer();
    boolean compared = answer != null && !answer.said().isEmpty() && !answer.expected().isEmpty();
    if (share.reason().startsWith(ItemResult.Share.TO_READ)
        || (compared && !share.decided() && share.unknown() == 0)) {
      return "";
    }
    return FOREIGN
        .matcher(share.reason())
        .replaceFirst(rest -> rest.group().startsWith(": ") ? "" : "another student id");
  }

  private static String points(double points, double unknown, double of) {
    String given = Points.text(points) + " of " + Points.text(of);
    if (unknown == 0) {
      return span(points >= of ? "earned" : "lost", given);
    }
    return span(
        "open",
        unknown >= of
            ? "? of %s, %s".formatted(Points.text(of), UNDECIDED)
            : "%s, and %s %s".formatted(given, Points.text(unknown), UNDECIDED));
  }

  private static String inPoints(double points) {
    return Points.text(points) + (points == 1 ? " point" : " points");
  }

  private static String span(String style, String text) {
    return "<span class=\"%s\">%s</span>".formatted(style, Markup.element(text));
  }

  private void row(String start, String name, String points) {
    String tag = start.substring(0, start.indexOf(' '));
    page.append(
        "<%s><span>%s</span> %s</%s>\n".formatted(start, Markup.element(name), points, tag));
  }

  private void element(String tag, String text) {
    page.append("<%s>%s</%s>\n".formatted(tag, Markup.element(text), tag));
  }

  private void fact(String name, String text) {
    if (!text.isEmpty()) {
      element("dt", name);
      element("dd", text);
    }
  }

  private void markdownFact(String name, String markdown) {
    if (!markdown.isEmpty()) {
      element("dt", name);
      page.append("<dd>").append(html(markdown)).append("</dd>\n");
    }
  }

  private static String html(String markdown) {
    return html(MarkdownTree.of(markdown));
  }

  /** Takes nodes of {@link MarkdownTree}. An image becomes its caption. */
  private static String html(List<?> nodes) {
    StringBuilder out = new StringBuilder();
    for (Object node : nodes) {
      out.append(
          switch (node) {
            case List<?> image when image.getFirst().equals("img") ->
                html(List.of(image.getLast()));
            case List<?> element ->
                "<%1$s>%2$s</%1$s>"
                    .formatted(element.getFirst(), html(element.subList(1, element.size())));
            case String text -> XmlEscapers.xmlContentEscaper().escape(text);
            default -> "";
          });
    }
    return out.toString();
  }
}
