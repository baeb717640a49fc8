// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import sandstore.lab.reply.Markup;
import sandstore.lessons.grade.Item;
import sandstore.lessons.grade.LessonItem;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonTexts;
import sandstore.lessons.script.ScreenPart;

/** Turns a student's stored answer into the words that she chose. Pure. */
final class AnswerText {
  /** By the title of the item and the name of the share. */
  private final Map<List<String>, ScreenPart.Question> questions = new HashMap<>();

  AnswerText(List<Item> items) {
    for (Item item : items) {
      Stream<ScreenPart.Question> own =
          switch (item) {
            case LessonItem played ->
                played.lesson().stream().map(LessonTexts::withoutRun).flatMap(Lesson::questions);
            case ExperimentItem experiment -> experiment.questions().stream();
            default -> Stream.empty();
          };
      own.forEach(one -> questions.put(List.of(item.title(), "question " + one.id()), one));
    }
  }

  /** In Markdown, such as {@code b) Two} or {@code 33 ms}. */
  String of(String item, String share, String said) {
    ScreenPart.Question question = questions.get(List.of(item, share));
    return question != null && question.accepts(said)
        ? question.choice(said)
        : Markup.markdown(said);
  }
}
