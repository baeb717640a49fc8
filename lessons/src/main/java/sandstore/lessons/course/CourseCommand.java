// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.course;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.PAGE;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;

/** Gives the course map. A terminal and the page draw it; scripts get it as text. */
@AutoService(LabCommand.class)
@Rights
@Allow(to = {LESSON, PAGE})
@Command(
    name = "course",
    headerHeading = "Lessons",
    description = "The course map: lessons, puzzles, exercises and the drill, with your progress.",
    footer = {
      "Choose with the arrow keys or the mouse, and press Enter to start. The map opens with your",
      "next lesson selected.",
      "",
      "  course",
      "",
      "Related words: map, progress, continue, menu, contents."
    })
public final class CourseCommand implements ImmediateCommand {
  @Override
  public void run(CommandContext context) {
    CourseMap map =
        CourseMap.of(
            context.lab().home(),
            context.isTrusted() ? context.local(".") : context.lab().settings().workingFolder());
    int widest = map.items().stream().mapToInt(item -> item.line().length()).max().orElse(0);
    List<String> text = new ArrayList<>();
    for (CourseMap.Section section : map.sections()) {
      text.add(Style.STRONG.of(section.title()) + Style.DIM.of("   " + section.progress()));
      for (CourseMap.Item item : section.items()) {
        text.add(
            item.state().symbol()
                + " "
                + TextTable.pad(item.line(), widest + 2)
                + Style.DIM.of(item.progress()));
      }
    }
    text.add(
        "next: "
            + Style.NODE.of(map.selectedItem().line())
            + Style.DIM.of("   " + map.selectedItem().title()));
    context.result(map, text);
  }
}
