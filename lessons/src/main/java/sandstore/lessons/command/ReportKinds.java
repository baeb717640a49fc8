// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.command;

import static sandstore.lab.output.OutputKind.beginning;
import static sandstore.lab.output.OutputKind.ending;
import static sandstore.lab.output.OutputKind.lines;

import sandstore.lab.output.OutputKind;

/**
 * Recognises the reports of {@code lesson}. A report to which the user has added a paragraph or a
 * column is hers.
 */
final class ReportKinds {
  private static final String HEADING_TABLE_OR_LIST = "|##? .*|\\|.*\\||- .*|";

  static final OutputKind COURSE =
      beginning("# Sandstore Lab: the course so far\n\n\\d+ of \\d+ lessons are done\\.\n")
          .and(lines(HEADING_TABLE_OR_LIST + "\\d+ of \\d+ lessons are done\\.|\\*\\*.*"));

  static final OutputKind TESTS_IN_MARKDOWN =
      beginning("# Lessons, tested on real clusters\n\n\\d+ paths were played in ")
          .and(lines(HEADING_TABLE_OR_LIST + "\\d+ paths were played in .*"));

  static final OutputKind TESTS_IN_XML =
      beginning(
          "<\\?xml version=\"1.0\" encoding=\"UTF-8\"\\?>\n<testsuites>\n"
              + "(  <testsuite id=\"0\" package=\"lessons\" |</testsuites>\n\\z)");

  static final OutputKind GRADES_IN_MARKDOWN =
      beginning("# Submissions\n\n\\| who \\| lessons \\| tasks \\| predictions \\| hints \\|")
          .and(lines(HEADING_TABLE_OR_LIST + "This report assumes .*|A task is a stage .*"))
          .and(ending("(a submission can be forged|That is no proof)\\.\n"));

  private static final String GRADES_HEADER =
      "\uFEFFname,lessons,tasks,tasks_of,predictions_right,predictions,hints,unaided,remarks";

  static final OutputKind GRADES_IN_CSV =
      beginning(GRADES_HEADER + "\r\n").and(lines(GRADES_HEADER + "|\".*\"(,-?\\d*){7},\".*\""));

  static final OutputKind TRANSCRIPT =
      beginning(
          "[a-z0-9-]+, run \\d+: (node\\d+ leads first|the lesson itself chooses the first leader"
              + "|any node coordinates|another leader could not be chosen on \\w+)\n");

  private ReportKinds() {}
}
