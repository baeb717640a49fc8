// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import sandstore.lab.glossary.Glossary;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.script.Lesson;

class GlossaryTest {
  @Test
  void explainsEachConceptAndEachBoldWordOfALesson() {
    Set<String> words = new TreeSet<>();
    for (Lesson lesson : LessonCatalog.own().all()) {
      words.addAll(lesson.concepts());
      Pattern.compile("\\*\\*([^*]+)\\*\\*")
          .matcher(lesson.source())
          .results()
          .forEach(bold -> words.add(bold.group(1).replaceAll("\\s+", " ")));
    }
    words.remove("gone"); // bold for emphasis
    assertThat(words).hasSizeGreaterThan(80).allMatch(word -> Glossary.named(word).isPresent());
  }

  @Test
  void explainsEachSignOfAView() {
    List<String> signs =
        ViewCatalog.ALL.stream()
            .flatMap(view -> view.legend().stream())
            .flatMap(entry -> ViewSigns.signs(entry).stream())
            .toList();
    assertThat(signs).allMatch(sign -> !Glossary.legend(sign).isEmpty());
    assertThat(signs)
        .filteredOn(sign -> !sign.matches("[0-9.()]+|of|not|put|node3"))
        .allMatch(sign -> Glossary.named(sign).isPresent() || !Glossary.withSign(sign).isEmpty());
  }

  @Test
  void eachTermHasTwoSentencesALessonAndNamesOfItsOwn() {
    assertThat(Glossary.TERMS)
        .allSatisfy(term -> {
          assertThat(term.meaning().split("\\. ", -1)).hasSize(2);
          assertThat(LessonCatalog.ids()).contains(term.lesson());
          term.names().forEach(name -> assertThat(Glossary.named(name)).contains(term));
        });
  }
}
