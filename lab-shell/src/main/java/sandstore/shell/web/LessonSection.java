// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import com.google.common.collect.Maps;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import sandstore.lab.ClassPoll;
import sandstore.lab.Lab;
import sandstore.lab.SessionExtension;
import sandstore.lab.SidePanel;
import sandstore.lessons.page.MarkdownTree;
import sandstore.shell.view.PageState;

/** What the page shows of a lesson: the side panel of the terminal, and the polls of a class. */
final class LessonSection {
  private final Lab lab;
  private List<Object> shown = List.of();

  LessonSection(Lab lab) {
    this.lab = lab;
  }

  static List<ClassPoll> polls(Lab lab) {
    return lab.extension().front().map(SessionExtension::polls).orElse(List.of());
  }

  /** Returns whether anything has changed. */
  boolean update(PageState state) {
    SidePanel panel = lab.sidePanel();
    List<ClassPoll> polls = polls(lab);
    List<Object> now =
        List.of(
            state,
            panel,
            polls.stream().map(p -> List.of(p.id(), p.answers(), p.result())).toList());
    if (now.equals(shown)) {
      return false;
    }
    shown = now;
    var pieces =
        panel.pieces().stream()
            .map(p -> List.of(p.kind().name().toLowerCase(Locale.ROOT), MarkdownTree.of(p.text())));
    state.replace(
        "lesson",
        panel.isEmpty()
            ? Map.of()
            : Map.of(
                "position",
                panel.position().replace(" ?", ""), // the prompt's sign of an open question
                "asks",
                panel.position().endsWith(" ?"),
                "suggestion",
                panel.suggestion(),
                "focus",
                panel.focus().word(),
                "title",
                panel.title(),
                "pieces",
                pieces.toList(),
                "polls",
                polls.stream().map(LessonSection::fields).toList()));
    return true;
  }

  private static Map<String, Object> fields(ClassPoll poll) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("id", poll.id());
    fields.put("question", MarkdownTree.of(poll.question()));
    fields.put("choices", new TreeMap<>(Maps.transformValues(poll.choices(), MarkdownTree::of)));
    fields.put("answers", poll.answers());
    poll.result().ifPresent(counts -> fields.put("counts", counts));
    return fields;
  }
}
