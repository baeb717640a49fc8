package sandstore.shell.view;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.glossary.Glossary;
import sandstore.lab.glossary.Term;
import sandstore.lab.reply.Reply;
import sandstore.lessons.catalog.CoursePath;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.script.Lesson;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Palette;
import sandstore.shell.view.draw.Sign;
import sandstore.shell.view.draw.Theme;
import sandstore.shell.view.screen.ViewHelp;

/**
 * The pages of the manual that are made from the code. {@code mvn test -Dgolden=write
 * -Dtest=ManualTest} writes them again.
 */
class ManualTest {
  private static final Path DOCS = Path.of("../../docs");
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)#\\s]+)(?:#[^)]*)?\\)");

  @TempDir private Path folder;

  @Test
  void thePageOfCommandsSaysWhatHelpSays() throws IOException {
    Map<String, List<String>> groups = new TreeMap<>();
    Map<String, List<String>> index = new TreeMap<>();
    try (Lab lab =
        new LocalLab(new LabSettings(folder, Path.of("/no/java"), "", List.of(), folder))) {
      for (String name : lab.commands()) {
        String heading = lab.spec(name).orElseThrow().usageMessage().headerHeading();
        groups.computeIfAbsent(heading.strip(), g -> new ArrayList<>()).add(help(lab, name));
        String link = "[" + name + "](#" + name + ")";
        index.computeIfAbsent(heading.strip(), g -> new ArrayList<>()).add(link);
      }
    }
    StringBuilder page = new StringBuilder("\n| group | commands |\n|---|---|\n");
    index.forEach(
        (group, links) -> page.append("| " + group + " | " + String.join(", ", links) + " |\n"));
    groups.forEach((group, commands) -> {
      page.append("\n## ").append(group).append('\n');
      commands.forEach(page::append);
    });
    matches("commands.md", "<!-- commands -->", page.toString());
  }

  private static String help(Lab lab, String name) {
    List<String> text = new ArrayList<>();
    lab.run(
        "help " + name,
        reply -> {
          if (reply instanceof Reply.Result result) {
            ((List<?>) result.fields().get("text")).forEach(line -> text.add((String) line));
          }
        });
    return "\n### " + name + "\n\n```text\n" + String.join("\n", text).stripTrailing() + "\n```\n";
  }

  @Test
  void thePageOfJsonFieldsSaysWhatTheRecordsSay() throws IOException, ClassNotFoundException {
    matches(
        "../../cluster/docs/json.md",
        "<!-- results -->",
        new JsonManual(DOCS.resolve("../..")).page());
  }

  @Test
  void thePageOfViewsExplainsEachSign() throws IOException {
    StringBuilder page = new StringBuilder();
    for (View view : ViewCatalog.ALL) {
      page.append("\n## ").append(view.name()).append("\n\nKey `").append(view.info().number());
      page.append("`: ").append(view.info().about()).append(".\n");
      List<LegendEntry> own = new ArrayList<>(view.legend());
      own.removeAll(Stream.of(Sign.values()).map(LegendEntry::of).toList()); // design.md has them
      page.append(table("sign", own));
    }
    page.append("\n## Keys\n").append(table("key", ViewHelp.KEYS));
    matches("views.md", "<!-- signs -->", page.toString());
  }

  @Test
  void thePageOfTheDesignHasEachSignAndColour() throws IOException {
    StringBuilder page =
        new StringBuilder("\n| sign | ASCII | colour | meaning |\n|---|---|---|---|\n");
    for (Sign sign : Sign.values()) {
      page.append(
          "| `%s` | `%s` | %s | %s |\n"
              .formatted(sign.glyph(), sign.ascii(), sign.ink().label(), sign.meaning()));
    }
    page.append("\n| colour | on dark | on white | meaning |\n|---|---|---|---|\n");
    for (Ink ink : Ink.withMeaning()) {
      page.append(
          "| %s | `%s` | `%s` | %s |\n"
              .formatted(ink.label(), hex(ink, Theme.DARK), hex(ink, Theme.LIGHT), ink.meaning()));
    }
    matches("design.md", "<!-- signs -->", page.toString());
  }

  private static String hex(Ink ink, Theme theme) {
    return Palette.hex(Palette.foreground(theme.look(ink), theme));
  }

  @Test
  void theGlossaryPageHasEachTerm() throws IOException {
    StringBuilder page = new StringBuilder();
    for (Term term : Glossary.TERMS) {
      page.append("\n## %s\n\n%s\n\n".formatted(term.title(), term.meaning()));
      if (term.names().size() > 1) {
        page.append(
            "Also: " + String.join(", ", term.names().subList(1, term.names().size())) + ".\n");
      }
      page.append(
          "Try `%s`. Lesson: `%s`. Read %s.\n"
              .formatted(term.line(), term.lesson(), term.source()));
    }
    matches("glossary.md", "<!-- terms -->", page.toString());
  }

  @Test
  void theSyllabusHasEachLesson() throws IOException {
    StringBuilder page = new StringBuilder();
    for (CoursePath path : CoursePath.of(LessonCatalog.lessons())) {
      page.append(
          "\n## %s (%s minutes)\n\n| lesson | minutes | after | concepts | read |\n|---|---|---|---|---|\n"
              .formatted(path.title(), path.minutes()));
      for (Lesson lesson : path.lessons()) {
        String sources =
            String.join("; ", lesson.sources())
                .replace("the extended Raft paper", "Raft")
                .replace("the Google File System paper", "GFS");
        page.append(
            "| `%s` | %s | %s | %s | %s |\n"
                .formatted(
                    lesson.id(),
                    lesson.minutes(),
                    String.join(", ", lesson.prerequisites()),
                    String.join(", ", lesson.concepts()),
                    sources));
      }
    }
    matches("../../lessons/docs/syllabus.md", "<!-- lessons -->", page.toString());
  }

  private static String table(String first, List<LegendEntry> entries) {
    return entries.stream()
        .map(e -> "| `" + e.sign().replace("|", "\\|") + "` | " + cell(e.meaning()) + " |\n")
        .collect(Collectors.joining("", "\n| " + first + " | meaning |\n|---|---|\n", ""));
  }

  private static String cell(String text) {
    return text.replace("|", "\\|").replace("<", "&lt;");
  }

  private static void matches(String name, String mark, String made) throws IOException {
    Path file = DOCS.resolve(name);
    String page = Files.readString(file, UTF_8);
    int end = page.indexOf(mark) + mark.length();
    assertThat(end).as("%s has %s", name, mark).isGreaterThan(mark.length());
    String whole = page.substring(0, end) + "\n" + made;
    if ("write".equals(System.getProperty("golden"))) {
      Files.writeString(file, whole, UTF_8);
    }
    assertThat(Files.readString(file, UTF_8)).as("-Dgolden=write makes it").isEqualTo(whole);
  }

  @Test
  void everyLinkInTheManualLeadsToAFile() throws IOException {
    Path root = Path.of("../../..").toRealPath();
    List<Path> pages = new ArrayList<>(List.of(root.resolve("README.md")));
    pages.add(root.resolve("CONTRIBUTING.md"));
    for (String docs : List.of("lab-shell/docs", "cluster/docs", "lessons/docs")) {
      try (Stream<Path> files = Files.list(root.resolve(docs))) {
        files.forEach(pages::add);
      }
    }
    for (Path page : pages) {
      Matcher links = LINK.matcher(Files.readString(page, UTF_8));
      while (links.find()) {
        if (!links.group(1).startsWith("http")) {
          assertThat(page.resolveSibling(links.group(1))).as("a link in %s", page).exists();
        }
      }
    }
  }
}
