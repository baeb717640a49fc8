package sandstore.lessons.engine.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrialReportTest {
  private static final List<LessonTrial.Result> RESULTS =
      List.of(
          new LessonTrial.Result("elections", "solutions", 12.25, ""),
          new LessonTrial.Result(
              "elections", "wrong split:80", 7.5, "it met \"no-leader\" <at once>\n&"),
          new LessonTrial.Result("tails", "solutions", 20, ""));

  @Test
  void aBuildServerReadsIt() {
    assertThat(
            String.join(
                "\n", TrialReport.junit(RESULTS, Instant.parse("2026-03-01T10:00:00.123Z"))))
        .isEqualTo(
            """
            <?xml version="1.0" encoding="UTF-8"?>
            <testsuites>
              <testsuite id="0" package="lessons" name="elections" timestamp="2026-03-01T10:00:00"\
             hostname="localhost" tests="2" failures="1" errors="0" skipped="0" time="19.750">
                <properties/>
                <testcase classname="elections" name="solutions" time="12.250"/>
                <testcase classname="elections" name="wrong split:80" time="7.500">
                  <failure type="lesson" message="it met &quot;no-leader&quot; &lt;at once&gt;&#xA;&amp;"/>
                </testcase>
                <system-out/>
                <system-err/>
              </testsuite>
              <testsuite id="1" package="lessons" name="tails" timestamp="2026-03-01T10:00:00"\
             hostname="localhost" tests="1" failures="0" errors="0" skipped="0" time="20.000">
                <properties/>
                <testcase classname="tails" name="solutions" time="20.000"/>
                <system-out/>
                <system-err/>
              </testsuite>
            </testsuites>\
            """);
  }

  @Test
  void aPersonReadsIt() {
    assertThat(TrialReport.markdown(RESULTS))
        .contains(
            "3 paths were played in 40 s; 1 did not go as the lesson says.",
            "| elections | 2 | 1 | 19.8 | 12.3 |",
            "| tails | 1 | 1 | 20.0 | 20.0 |")
        .last()
        .asString()
        .startsWith("- elections, wrong split:80: it met");
    assertThat(TrialReport.markdown(RESULTS.subList(2, 3)))
        .noneMatch(line -> line.startsWith("## "));
  }
}
