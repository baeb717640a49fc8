package sandstore.lessons.engine.trial;

import com.google.common.escape.Escaper;
import com.google.common.xml.XmlEscapers;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import sandstore.lab.reply.Markup;
import sandstore.lessons.engine.trial.LessonTrial.Result;

/** Reports on tests of lessons, as Markdown or as XML for build servers. Pure. */
public final class TrialReport {
  private static final Escaper XML = XmlEscapers.xmlAttributeEscaper();

  /** What the strictest schema in use (Ant's) requires. A report names no real host. */
  private static final String SUITE =
      """
        <testsuite id="%d" package="lessons" name="%s" timestamp="%s" hostname="localhost"\
       tests="%d" failures="%d" errors="0" skipped="0" time="%.3f">
          <properties/>
      %s    <system-out/>
          <system-err/>
        </testsuite>
      """;

  private TrialReport() {}

  /** As Markdown: a table of lessons, and the paths that failed. */
  public static List<String> markdown(List<Result> results) {
    String total = "%d paths were played in %.0f s; %d did not go as the lesson says.";
    List<String> page = new ArrayList<>(List.of("# Lessons, tested on real clusters", ""));
    page.add(
        String.format(Locale.ROOT, total, results.size(), seconds(results), failures(results)));
    page.addAll(
        List.of("", "| lesson | paths | passed | seconds | longest |", "|---|---|---|---|---|"));
    byLesson(results).forEach((lesson, paths) -> page.add(row(lesson, paths)));
    if (failures(results) > 0) {
      page.addAll(List.of("", "## Paths that failed", ""));
      results.stream().filter(r -> !r.passed()).map(TrialReport::failure).forEach(page::add);
    }
    return page;
  }

  private static String row(String lesson, List<Result> paths) {
    double longest = paths.stream().mapToDouble(Result::seconds).max().orElse(0);
    String times = String.format(Locale.ROOT, "%.1f | %.1f", seconds(paths), longest);
    return "| %s | %s | %s | %s |"
        .formatted(Markup.markdown(lesson), paths.size(), paths.size() - failures(paths), times);
  }

  private static String failure(Result r) {
    return "- "
        + Markup.markdown(
            "%s, %s: %s".formatted(r.lesson(), r.path(), r.problem().replaceAll("\\s+", " ")));
  }

  /**
   * As JUnit's XML: a suite for each lesson, a case for each path.
   *
   * @param started when the first path started
   */
  public static List<String> junit(List<Result> results, Instant started) {
    String timestamp = started.truncatedTo(ChronoUnit.SECONDS).toString().replace("Z", "");
    StringBuilder suites = new StringBuilder();
    int id = 0;
    for (Map.Entry<String, List<Result>> suite : byLesson(results).entrySet()) {
      List<Result> paths = suite.getValue();
      suites.append(
          String.format(
              Locale.ROOT,
              SUITE,
              id++,
              XML.escape(suite.getKey()),
              timestamp,
              paths.size(),
              failures(paths),
              seconds(paths),
              paths.stream().map(TrialReport::testCase).collect(Collectors.joining())));
    }
    return ("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n" + suites + "</testsuites>")
        .lines()
        .toList();
  }

  private static String testCase(Result result) {
    String failure =
        """
        >
              <failure type="lesson" message="%s"/>
            </testcase>
        """
            .formatted(XML.escape(result.problem()));
    return String.format(
        Locale.ROOT,
        "    <testcase classname=\"%s\" name=\"%s\" time=\"%.3f\"%s",
        XML.escape(result.lesson()),
        XML.escape(result.path()),
        result.seconds(),
        result.passed() ? "/>\n" : failure);
  }

  private static Map<String, List<Result>> byLesson(List<Result> results) {
    return results.stream()
        .collect(Collectors.groupingBy(Result::lesson, LinkedHashMap::new, Collectors.toList()));
  }

  private static long failures(List<Result> results) {
    return results.stream().filter(r -> !r.passed()).count();
  }

  private static double seconds(List<Result> results) {
    return results.stream().mapToDouble(Result::seconds).sum();
  }
}
