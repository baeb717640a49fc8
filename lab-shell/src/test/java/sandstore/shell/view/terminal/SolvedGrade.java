// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.ArrayList;
import java.util.List;
import sandstore.lab.Lab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.JsonLines;
import sandstore.lab.reply.Reply;
import sandstore.lessons.script.Lesson;
import tools.jackson.databind.JsonNode;

/** Hands in a lesson that was played with its solutions. Each of its tasks must count. */
final class SolvedGrade {
  private SolvedGrade() {}

  static List<String> problems(Lab lab, Lesson lesson) {
    List<JsonNode> results = new ArrayList<>();
    CommandResult graded =
        lab.run(
            "%1$s submit work.zip; %1$s grade work.zip".formatted(lesson.kind()),
            reply -> {
              if (reply instanceof Reply.Result result) {
                results.add(JsonLines.MAPPER.valueToTree(result.fields()));
              }
            });
    if (graded.status() != 0) {
      return List.of(
          "its grade: "
              + graded.message()
              + results.stream().map(one -> one.findValues("remarks")).toList());
    }
    JsonNode grade = results.getLast().at("/submissions/0");
    long tasks = lesson.tasks().count();
    return grade.path("tasks").asLong() + grade.path("unaided").asLong() == tasks
            && grade.path("remarks").isEmpty()
        ? List.of()
        : List.of("its %s solved tasks get the grade %s".formatted(tasks, grade));
  }
}
