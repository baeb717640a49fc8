package sandstore.lessons.script;

import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.Node;
import org.commonmark.node.ThematicBreak;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;
import sandstore.lab.card.CardPicture;
import sandstore.lessons.page.MarkdownText;
import sandstore.wire.chunk.PlacementName;
import sandstore.wire.settings.TopologyKind;

/** Reads a lesson's file. It runs nothing, and does not check commands and conditions. */
public final class LessonReader {
  private static final int MOST_CHARACTERS = 200_000;
  private static final int WIDEST = 500;
  private static final int MOST_SCREENS = 40;
  private static final int MOST_PARTS = 400;
  private static final Pattern ID = Pattern.compile("[a-z0-9][a-z0-9-]{0,39}");

  private final String file;
  private final String text;
  private final List<String> unshuffled;
  private final List<String> lines;
  private final List<LintError> mistakes = new ArrayList<>();
  private final List<Lesson.Screen> screens = new ArrayList<>();
  private int format;
  private int offset;
  private String title = "";
  private String screenTitle = "";
  private int screenLine;
  private Optional<CardPicture.Part> focus = Optional.empty();
  private final CardReader cards;
  private List<ScreenPart> parts = new ArrayList<>();
  private final List<String> prose = new ArrayList<>();

  /** The same text with an empty line for each other line of the file. */
  private final List<String> proseInPlace = new ArrayList<>();

  private int proseLine;
  private boolean forAuthors;
  private Slips slips;
  private ShownText shown;

  private final ImageFolder folder;
  private final int seed;
  private boolean isPuzzle;
  private final List<TypedLine> puzzleSetup = new ArrayList<>();

  private LessonReader(String file, String text, ImageFolder folder, int seed) {
    this.folder = folder;
    this.seed = seed;
    this.file = file;
    this.cards = new CardReader(file, mistakes);
    this.slips = new Slips(file, 0);
    this.shown = new ShownText(slips);
    this.text = text;
    this.unshuffled = LessonMarkup.lines(text);
    this.lines = new ArrayList<>(unshuffled);
  }

  /**
   * Reads a lesson that has no images.
   *
   * @param file its name, for messages
   * @throws LessonException with all errors
   */
  public static Lesson read(String file, String text) throws LessonException {
    return read(file, text, ImageFolder.NONE);
  }

  /** Reads a lesson and its images. */
  public static Lesson read(String file, String text, ImageFolder folder) throws LessonException {
    return read(file, text, folder, 0);
  }

  static Lesson read(String file, String text, ImageFolder folder, int seed)
      throws LessonException {
    if (text.length() > MOST_CHARACTERS) {
      String message = "a lesson has at most " + MOST_CHARACTERS + " characters";
      throw new LessonException(List.of(new LintError(file, 1, 1, message)));
    }
    if (text.isBlank()) {
      throw new LessonException(List.of(new LintError(file, 1, 1, "the file is empty")));
    }
    LessonReader reader = new LessonReader(file, text, folder, seed);
    reader.checkCharacters();
    LessonException.requireNone(reader.mistakes);
    Lesson lesson = reader.read();
    reader.mistakes.addAll(QuorumFeatures.mistakes(lesson));
    if (reader.slips.hasError() || !reader.mistakes.isEmpty()) {
      reader.mistakes.addAll(lesson.slips());
    }
    reader.mistakes.sort(Comparator.comparingInt(LintError::line));
    LessonException.requireNone(reader.mistakes);
    return lesson;
  }

  private void checkCharacters() {
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      // The list of earlier editions grows with each release, and no reader sees it.
      if (line.length() > WIDEST && !line.matches("replaces: \\[[0-9a-f, ]*]")) {
        wrong(i + 1, WIDEST, "a line has at most " + WIDEST + " characters");
      }
      for (int c = 0; c < line.length(); c++) {
        if (LessonMarkup.isRefused(line.charAt(c))) {
          wrong(i + 1, c + 1, LessonMarkup.named(line.charAt(c)));
          break;
        }
      }
    }
  }

  private Lesson read() {
    FrontMatter matter = new FrontMatter(file, lines, mistakes);
    format = matter.number("format", 0, 0, 999_999);
    slips = new Slips(file, format);
    shown = new ShownText(slips);
    if (format > FrontMatter.FORMAT) {
      mistakes.clear();
      matter.wrong(
          "format",
          "this lesson has a newer format than this lab, which knows 1 to "
              + FrontMatter.FORMAT
              + "; use a newer lab");
      return head(matter, new BlockReader(file, format, false, mistakes, slips, shown));
    }
    if (!matter.has("format")) {
      matter.wrong("format", "format is missing; write format: " + FrontMatter.FORMAT);
    }
    matter.unclearComments.forEach(line ->
        slips.add(line, "this # is read as text; put the value in quotes, with or without it"));
    title = headingText(List.of(matter.heading));
    offset = matter.length;
    isPuzzle = matter.word("kind", "lesson", "lesson", "puzzle").equals("puzzle");
    shuffle(matter);
    BlockReader blocks = new BlockReader(file, format, isPuzzle, mistakes, slips, shown);
    if (matter.length > 0) {
      body(blocks);
    }
    return head(matter, blocks);
  }

  /**
   * A key as an option of {@code up}; empty if it is absent. The pattern keeps other commands out
   * of that line.
   */
  private static String option(FrontMatter matter, String key, String pattern, String example) {
    String value = matter.text(key, "");
    if (!value.isEmpty() && !value.matches(pattern)) {
      matter.wrong(key, key + " needs a value like " + example);
    }
    return value.matches(pattern) ? " --" + key + " " + value : "";
  }

  private String quorumOption(FrontMatter matter, String key, String pattern, String example) {
    if (matter.has(key) && !QuorumFeatures.hasQuorums(matter.text("topology", ""))) {
      matter.wrong(key, key + " needs a topology with read and write quorums");
    }
    return option(matter, key, pattern, example);
  }

  private static String[] topologies() {
    return Stream.concat(TopologyKind.words().stream(), Stream.of(LessonSetup.NONE))
        .toArray(String[]::new);
  }

  private void shuffle(FrontMatter matter) {
    List<String> groups = matter.list("shuffle");
    if ((isPuzzle || groups.isEmpty()) && Puzzle.canShuffle(groups)) {
      lines.subList(offset, lines.size()).replaceAll(Puzzle.shuffle(groups, seed));
    } else {
      matter.wrong(
          "shuffle",
          "shuffle needs kind: puzzle, and groups of different words: [node1 node2, red blue]");
    }
  }

  /** A puzzle's only task is unaided. In a lesson, such a task comes last. */
  private void checkUnaided() {
    if (isPuzzle) {
      long inputs =
          screens.stream()
              .flatMap(s -> s.parts().stream())
              .filter(p -> p instanceof ScreenPart.Task || p instanceof ScreenPart.Question)
              .count();
      if (screens.size() != 1 || inputs != 1 || !screens.get(0).unaided()) {
        wrong(
            offset + 1,
            1,
            "a puzzle has one screen with one task, try id=goal aid=none, and no question");
      }
      return;
    }
    for (int i = 0; i < screens.size(); i++) {
      if (screens.get(i).unaided() && (i == 0 || i + 1 < screens.size())) {
        wrong(
            screens.get(i).line(),
            1,
            "a task with aid=none must be on the last screen, after the guided ones");
      }
    }
  }

  private Lesson head(FrontMatter matter, BlockReader blocks) {
    String id = matter.text("id", "");
    if (!ID.matcher(id).matches()) {
      matter.wrong("id", "id is missing, or not of small letters, digits and -");
    }
    String named = matter.text("title", title);
    if (named.isEmpty()) {
      matter.wrong("title", "title is missing");
    }
    LessonSetup setup =
        new LessonSetup(
            matter.word("topology", "", topologies()),
            matter.number("nodes", 0, 1, 15),
            matter.number("zones", 0, 1, 15),
            matter.number("replicas", 0, 1, 15),
            matter.text("placement", "").isEmpty()
                ? ""
                : matter.word("placement", "", PlacementName.all().toArray(String[]::new)),
            matter.word("pace", "real", "fast", "real", "slow", "manual"),
            option(matter, "sites", "[1-9][0-9]?(\\+[1-9][0-9]?){1,4}", "2+2+1")
                + option(matter, "witness", "site[1-5]", "site3")
                + option(matter, "rtt", "[0-9]{1,3}(,[0-9]{1,3})*ms", "30ms")
                + quorumOption(matter, "conflicts", "siblings|lww|vectors", "lww")
                + quorumOption(matter, "virtual-nodes", "[1-9][0-9]{0,2}", "16"));
    return new Lesson(
        file,
        format,
        id,
        named,
        setup,
        matter.number("minutes", 10, 1, 240),
        matter.list("prerequisites"),
        matter.list("concepts"),
        matter.list("sources"),
        screens.stream().map(s -> format <= 1 ? s : withValues(s, blocks)).toList(),
        List.copyOf(blocks.hints),
        List.copyOf(blocks.ways),
        List.copyOf(blocks.exhibits),
        images(),
        LearnersText.edition(String.join("\n", unshuffled)),
        matter.list("replaces"),
        text,
        isPuzzle ? Optional.of(new Puzzle(List.copyOf(puzzleSetup), seed)) : Optional.empty(),
        slips.all());
  }

  private List<LessonImage> images() {
    if (format >= 6) {
      return ImageReader.read(shown.images, folder, (line, message) -> wrong(line, 1, message));
    }
    shown.images.values().forEach(line -> slips.add(line, "an image needs format: 6"));
    return List.of();
  }

  private Lesson.Screen withValues(Lesson.Screen screen, BlockReader blocks) {
    Set<String> tasks =
        screen.parts(ScreenPart.Task.class).map(ScreenPart.Task::id).collect(Collectors.toSet());
    Stream<String> hinted =
        Stream.concat(
            blocks.hints.stream()
                .filter(h -> tasks.contains(h.of()))
                .flatMap(h -> h.steps().stream()),
            screen
                .parts(ScreenPart.Task.class)
                .flatMap(t -> t.guidance().needs().values().stream()));
    Set<String> values =
        Stream.concat(screen.parts().stream().flatMap(p -> LessonTexts.of(p).stream()), hinted)
            .flatMap(text -> Placeholders.in(text).stream())
            .filter(Placeholder::closed)
            .map(Placeholder::expression)
            .collect(Collectors.toCollection(HashSet::new));
    screen.cards().stream().flatMap(CardSpan::expressions).forEach(values::add);
    Streams.concat(
            screen.parts(ScreenPart.Typing.class).flatMap(block -> block.lines().stream()),
            screen
                .parts(ScreenPart.Task.class)
                .flatMap(task -> task.guidance().steps().stream())
                .map(Guidance.Step::line),
            blocks.ways.stream()
                .filter(way -> tasks.contains(way.of()))
                .flatMap(way -> way.lines().stream()))
        .filter(line -> format >= 5)
        .flatMap(TypedLine::expressions)
        .forEach(values::add);
    return new Lesson.Screen(
        screen.title(),
        screen.line(),
        screen.parts(),
        Set.copyOf(values),
        screen.focus(),
        screen.cards());
  }

  private void body(BlockReader blocks) {
    String text = String.join("\n", lines.subList(offset, lines.size()));
    Node document =
        Parser.builder().includeSourceSpans(IncludeSourceSpans.BLOCKS).build().parse(text);
    BodySlips structure = new BodySlips(slips, format, isPuzzle);
    document.accept(new Spelling());
    for (Node node = document.getFirstChild(); node != null; node = node.getNext()) {
      structure.check(node, source(node), firstLine(node), forAuthors);
      block(node, blocks);
    }
    endScreen();
    if (screens.isEmpty()) {
      wrong(offset + 1, 1, "there is no screen; each begins with a heading: ## Title");
    }
    if (screens.size() > MOST_SCREENS
        || screens.stream().mapToInt(s -> s.parts().size()).sum() > MOST_PARTS) {
      wrong(1, 1, "a lesson has at most " + MOST_SCREENS + " screens, " + MOST_PARTS + " parts");
    }
    checkUnaided();
    blocks.checkReferences(screens);
  }

  private void block(Node node, BlockReader blocks) {
    int line = firstLine(node);
    if (node instanceof Heading heading && heading.getLevel() <= 2) {
      String words = headingText(source(node));
      if (heading.getLevel() == 1) {
        title = title.isEmpty() ? words : title;
      } else {
        endScreen();
        screenTitle = words;
        screenLine = line;
        focus = Optional.empty();
        forAuthors = false;
      }
    } else if (node instanceof HtmlBlock html) {
      forAuthors |= html.getLiteral().contains("<details");
      forAuthors &= format < Slips.STRICT || !html.getLiteral().contains("</details>");
      readFocus(html.getLiteral(), line);
      if (format >= 4 && !forAuthors && cards.read(html.getLiteral(), line)) {
        endProse();
      }
      Matcher evidence = LearnersText.EVIDENCE.matcher(html.getLiteral());
      if (evidence.matches()) {
        blocks.evidence(evidence.group(1), line);
      }
    } else if (node instanceof FencedCodeBlock fence && BlockReader.plays(fence)) {
      endProse();
      List<String> body = fence.getLiteral().lines().toList();
      Optional<ScreenPart> part = blocks.read(fence.getInfo(), body, line);
      if (!forAuthors || !(part.orElse(null) instanceof ScreenPart.Prose)) {
        part.ifPresent(parts::add);
      }
    } else if (!forAuthors) {
      boolean isRule = format >= Slips.STRICT && node instanceof ThematicBreak;
      if (isRule || (format >= 4 && node instanceof Heading)) {
        endProse();
        cards.breakAt(line);
      }
      node.accept(new NestedFences());
      if (!isRule) {
        addProse(node, line);
      }
    }
  }

  /** A title is plain text. */
  private static String headingText(List<String> source) {
    Node heading = MarkdownText.parseWithPositions(String.join("\n", source)).getFirstChild();
    return heading == null ? "" : MarkdownText.words(heading);
  }

  private List<String> source(Node node) {
    int first = firstLine(node);
    int last =
        node.getSourceSpans().isEmpty()
            ? first
            : node.getSourceSpans().getLast().getLineIndex() + offset + 1;
    return lines.subList(first - 1, last);
  }

  private void readFocus(String html, int line) {
    Matcher mark = LearnersText.FOCUS.matcher(html);
    if (mark.matches()) {
      focus = CardPicture.Part.named(mark.group(1).toLowerCase(Locale.ROOT));
      if (focus.isEmpty() && !mark.group(1).equalsIgnoreCase("none")) {
        wrong(
            line,
            1,
            "highlight takes nodes, messages, logs, chunks, versions, ring, trees or none");
      }
    }
  }

  private void addProse(Node node, int line) {
    if (prose.isEmpty()) {
      proseLine = line;
    } else {
      prose.add("");
    }
    prose.addAll(source(node));
    proseInPlace.addAll(
        Collections.nCopies(Math.max(0, line - proseLine - proseInPlace.size()), ""));
    proseInPlace.addAll(source(node));
  }

  private void endProse() {
    if (!prose.isEmpty()) {
      parts.add(new ScreenPart.Prose(String.join("\n", prose), proseLine));
      shown.check(proseInPlace, proseLine);
      prose.clear();
      proseInPlace.clear();
    }
  }

  private void endScreen() {
    endProse();
    if (screenLine > 0) {
      screens.add(
          new Lesson.Screen(
              screenTitle,
              screenLine,
              List.copyOf(parts),
              Set.of(),
              focus,
              cards.endScreen(parts, format)));
    } else if (isPuzzle
        && parts.stream()
            .allMatch(p -> p instanceof ScreenPart.Prose || p instanceof ScreenPart.Typing)) {
      Iterables.filter(parts, ScreenPart.Typing.class)
          .forEach(typing -> puzzleSetup.addAll(typing.lines()));
    } else if (parts.stream().anyMatch(p -> !(p instanceof ScreenPart.Prose))) {
      wrong(parts.get(0).line(), 1, "a block must come after the heading of a screen (## Title)");
    }
    parts = new ArrayList<>();
  }

  private int firstLine(Node node) {
    return node.getSourceSpans().isEmpty()
        ? offset + 1
        : node.getSourceSpans().get(0).getLineIndex() + offset + 1;
  }

  private void wrong(int line, int column, String message) {
    mistakes.add(new LintError(file, line, column, message));
  }

  /** Passes each code block and each comment to {@link Misspellings}. */
  private final class Spelling extends AbstractVisitor {
    private final Misspellings misspellings = new Misspellings(slips, format);

    @Override
    public void visit(FencedCodeBlock fence) {
      misspellings.check(fence, firstLine(fence));
    }

    @Override
    public void visit(HtmlBlock html) {
      misspellings.check(html, firstLine(html));
    }
  }

  /** Reports blocks in a list or a quotation, because the lab does not play them. */
  private final class NestedFences extends AbstractVisitor {
    @Override
    public void visit(FencedCodeBlock fence) {
      if (BlockReader.plays(fence)) {
        wrong(firstLine(fence), 1, "a block in a list or quotation is not run: do not indent it");
      }
    }
  }
}
