// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.base.CharMatcher;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.Node;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TextFile;
import sandstore.lessons.grade.Item;
import sandstore.lessons.script.LessonException;

/**
 * Reads the Markdown of an assignment. An item is one line, such as {@code lesson elections, 10
 * points}: a heading, an entry of a list, or a paragraph. A line that only resembles one is an
 * error, so no item is lost in silence.
 */
final class AssignmentReader {
  private static final int MAX_ITEMS = 100;
  private static final int MAX_LINE = 2_000;
  private static final String NO_ITEM = "this line looks like an item, but is none";
  private static final String EXAMPLE = "write an item like this: ## lesson elections, 10 points";

  private static final Parser MARKDOWN =
      Parser.builder().includeSourceSpans(IncludeSourceSpans.BLOCKS).build();
  private static final String KIND = "(lesson|puzzle|exercise|part|experiment)";
  private static final String AMOUNT = "(" + Points.NUMBER + ") ?" + Points.WORD;
  private static final String BETWEEN = "[ ,:;(\\[\u2013\u2014-]+";
  private static final Pattern ITEM =
      Pattern.compile(
          "(?i)" + KIND + ":? (.+?)" + BETWEEN + "(?<![0-9][.,]|[ (]-)" + AMOUNT + "[)\\]]?\\.?");
  private static final Pattern BEGINS_AS_ITEM =
      Pattern.compile("(?i)" + KIND + ":? [\\w.-]+\\W*[0-9]*\\W*");
  private static final Pattern NEAR_ITEM =
      Pattern.compile(
          "(?i)(" + KIND + ":? \\S+" + BETWEEN + "|^\\S+ \\S+ ?[,:;(\u2013\u2014-] ?)" + AMOUNT);
  private static final Pattern HAS_POINTS = Pattern.compile("(?i)[0-9] ?" + Points.WORD);
  private static final Pattern NAMES_ITEM =
      Pattern.compile("(?i)\\b" + KIND + "s?\\W{1,3}([\\w-]+(?:\\.\\w+)?)");
  private static final Pattern NUMBER_NEXT =
      Pattern.compile("(?i)( up to [\\w ]+?)?\\W+(worth|points?|pts|marks?)?\\W*[0-9].*");
  private static final Pattern OTHER_POINTS =
      Pattern.compile(
          "(?i)\\S+ \\S+"
              + BETWEEN
              + "(points?\\W+[0-9.,]+"
              + "|[0-9.,]+ ?(p|pkt|pnts?|p[io]{2}n\\w*|pu?o?n[kt]\\w*|credits?))\\W*");
  private static final Pattern ANSWER =
      Pattern.compile("(?im)^ *answer *: *(\\{|sentence *$|[a-z] *$|[0-9].*\\+-)");
  private static final Pattern LINE_START =
      Pattern.compile(
          "^(?:[#>|+\\-\u2022\u00b7\u25e6\u25aa\u25cf\u2013\u2014\uf0b7] ?|\\[[ x]\\] |[0-9]{1,3}[.)] )+");

  /** An assignment, and what {@code lint} says beyond it. */
  record Reading(Assignment assignment, boolean hasPassMark, Findings findings) {}

  /** A line that names an item. It is a mistake unless another line gives that item its points. */
  private record Mention(int line, String name) {}

  /** An item's line, and what follows it. */
  private record Section(
      int line,
      String kind,
      String name,
      double points,
      List<String> text,
      List<FencedQuestion> questions) {}

  private final String file;
  private final List<String> lines;
  private final ItemCatalog catalog;
  private final Map<Integer, Node> blocks = new HashMap<>();
  private final List<String> introduction = new ArrayList<>();
  private final List<Section> sections = new ArrayList<>();
  private String title = "";
  private final List<Mention> mentions = new ArrayList<>();
  private final Findings findings;
  private final AssignmentSettings settings;

  private AssignmentReader(TextFile text, ItemCatalog catalog) {
    this.file = text.name();
    this.lines = text.lines();
    this.catalog = catalog;
    findings = new Findings(file);
    settings = new AssignmentSettings(findings);
    MARKDOWN
        .parse(text.text())
        .accept(
            new AbstractVisitor() {
              @Override
              protected void visitChildren(Node node) {
                node.getSourceSpans().forEach(span -> blocks.put(span.getLineIndex(), node));
                super.visitChildren(node);
              }
            });
  }

  /**
   * Reads and checks an assignment with all that it names.
   *
   * @throws UsageException with the line of the first mistake
   */
  static Reading read(TextFile text, ItemCatalog catalog) throws IOException {
    AssignmentReader reader = new AssignmentReader(text, catalog);
    for (int index = 0; index < reader.lines.size(); index++) {
      reader.readLine(index);
    }
    return reader.finish(text.text());
  }

  private void readLine(int index) {
    Node block = blocks.get(index);
    String raw = lines.get(index);
    if (block instanceof FencedCodeBlock fence
        && fence.getInfo().matches("(?i)(ask|predict)\\b.*")) {
      addQuestion(fence, index);
    } else if (block instanceof HtmlBlock html
        && html.getLiteral().stripLeading().startsWith("<!--")) {
      requireClosed(html, index);
      if (raw.contains("-->") && raw.length() <= MAX_LINE) {
        String after = raw.substring(raw.lastIndexOf("-->") + 3).strip();
        if (!after.isEmpty()) {
          readProse(after, index + 1, after.startsWith("#"));
        }
      }
    } else if (block instanceof FencedCodeBlock || raw.length() > MAX_LINE) {
      if (block instanceof FencedCodeBlock fence && fence.getClosingFenceLength() == null) {
        throw mistake(index + 1, "this block of code has no end", "close it with ```");
      }
      addText(raw, index + 1);
    } else {
      readProse(raw, index + 1, block instanceof Heading || raw.startsWith("#"));
    }
  }

  private void requireClosed(HtmlBlock comment, int index) {
    if (!comment.getLiteral().contains("-->")) {
      throw mistake(index + 1, "this comment has no end", "close it with -->");
    }
  }

  private void readProse(String raw, int line, boolean heading) {
    String spaced =
        CharMatcher.whitespace()
            .trimAndCollapseFrom(
                Style.strip(raw).replaceAll("<!--.*?-->|[\\p{Cf}*`\"\u201c\u201d]|\\b_+|_+\\b", ""),
                ' ');
    String plain =
        LINE_START
            .matcher(spaced)
            .replaceFirst("")
            .replaceAll(" ?\\| ?", " ")
            .replaceFirst(" #+$", "")
            .strip();
    boolean listed = !spaced.startsWith(plain);
    Matcher item = ITEM.matcher(plain);
    if (item.matches()) {
      String kind = item.group(1).toLowerCase(Locale.ROOT);
      sections.add(
          new Section(
              line,
              kind,
              item.group(2),
              Points.read(item.group(3)),
              new ArrayList<>(),
              new ArrayList<>()));
    } else if (!settings.add(plain, line)) {
      return;
    } else if (heading
        && title.isEmpty()
        && sections.isEmpty()
        && !settings.isOn(line)
        && !BEGINS_AS_ITEM.matcher(plain).matches()
        && (raw.startsWith("# ") || !NEAR_ITEM.matcher(plain).find())) {
      title = Style.sanitize(plain);
      noteMention(plain, line, !raw.startsWith("# "), true);
    } else if (settings.isOn(line)) {
      text().add(raw + "\n"); // a paragraph of its own
    } else if (resemblesItem(plain, heading || listed)) {
      throw mistake(line, NO_ITEM, EXAMPLE);
    } else if (!heading || !plain.matches("[=-]*")) {
      noteMention(plain, line, heading, heading || listed);
      addText(raw, line);
    }
  }

  /** A heading may not begin with an item, and no line may give one a number. */
  private void noteMention(String plain, int line, boolean heading, boolean standsOut) {
    Matcher named = NAMES_ITEM.matcher(plain);
    while (named.find()) {
      boolean first = named.start() == 0;
      boolean numbered = NUMBER_NEXT.matcher(plain.substring(named.end())).matches();
      String name = named.group(2).toLowerCase(Locale.ROOT);
      if (((heading && first) || (numbered && (first || standsOut))) && ItemCatalog.isName(name)) {
        mentions.add(new Mention(line, name));
      }
    }
    if (standsOut && OTHER_POINTS.matcher(plain).matches()) {
      findings.misread(line, NO_ITEM, EXAMPLE);
    }
  }

  private void addText(String raw, int line) {
    if (!sections.isEmpty()
        && sections.getLast().kind().equals("experiment")
        && ANSWER.matcher(raw).find()) {
      findings.unclear(
          line, "this answer is in no question", "a question begins with ```ask id=NAME");
    }
    text().add(raw);
  }

  /** A sentence of a paragraph may speak of points. A heading or an entry of a list may not. */
  private static boolean resemblesItem(String plain, boolean standsOut) {
    return NEAR_ITEM.matcher(plain).find()
        || ((standsOut || plain.matches("(?i)" + KIND + "\\b.*"))
            && (HAS_POINTS.matcher(plain).find() || BEGINS_AS_ITEM.matcher(plain).matches()));
  }

  private List<String> text() {
    return sections.isEmpty() ? introduction : sections.getLast().text();
  }

  private void addQuestion(FencedCodeBlock fence, int index) {
    if (fence.getSourceSpans().getFirst().getLineIndex() != index) {
      return;
    }
    if (sections.isEmpty() || !sections.getLast().kind().equals("experiment")) {
      throw mistake(
          index + 1,
          "a question belongs below an experiment",
          "put other questions into a lesson of your own");
    }
    if (fence.getClosingFenceLength() == null) {
      throw mistake(index + 1, "this question has no end", "close it with ```");
    }
    sections
        .getLast()
        .questions()
        .add(new FencedQuestion(index + 1, fence.getInfo(), fence.getLiteral()));
  }

  private Reading finish(String text) throws IOException {
    if (sections.isEmpty() || sections.size() > MAX_ITEMS) {
      throw new UsageException(
          file + " must have 1 to " + MAX_ITEMS + " items, and has " + sections.size(), EXAMPLE);
    }
    List<Assignment.Entry> entries = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (Section section : sections) {
      Item item = item(section);
      if (item instanceof ExperimentItem experiment) {
        experiment
            .graded()
            .forEach(
                one -> one.doubt().ifPresent(doubt -> findings.unclear(one.line(), doubt, "")));
      }
      if (!seen.add(item.title().replaceFirst(" up to .*", ""))) {
        throw mistake(section.line(), item.title() + " is there twice", "");
      }
      entries.add(
          new Assignment.Entry(item, section.points(), String.join("\n", section.text()).strip()));
    }
    for (Mention mention : mentions) {
      if (sections.stream()
          .noneMatch(one ->
              (one.name().toLowerCase(Locale.ROOT) + " ").startsWith(mention.name() + " "))) {
        findings.misread(mention.line(), NO_ITEM, EXAMPLE);
      }
    }
    double total = Points.round(sections.stream().mapToDouble(Section::points).sum());
    var assignment =
        new Assignment(
            title.isEmpty() ? MoreFiles.getNameWithoutExtension(Path.of(file)) : title,
            !title.isEmpty(),
            introduction(),
            settings.idRule(),
            settings.passMark(total),
            settings.deadline(total),
            settings.attempts(),
            entries,
            text,
            catalog.ownLessons(),
            catalog.ownExperiments());
    settings.checkProse();
    return new Reading(assignment, settings.hasPassMark(), findings);
  }

  /** The students see each setting at the start, also one that stands below an item. */
  private String introduction() {
    settings.linesForStudents().stream()
        .filter(line -> line > sections.getFirst().line())
        .forEach(line -> introduction.add("\n" + lines.get(line - 1).strip()));
    return String.join("\n", introduction).strip();
  }

  private Item item(Section section) throws IOException {
    try {
      return catalog.item(section.kind(), section.name(), section.questions());
    } catch (UsageException e) {
      throw mistake(section.line(), String.valueOf(e.getMessage()), e.hint());
    } catch (FencedQuestion.MistakeException e) {
      throw mistake(e.line(), String.valueOf(e.getMessage()), "");
    } catch (LessonException e) {
      throw mistake(
          section.line(), e.mistakes().getFirst().toString(), "lesson lint lists all errors");
    }
  }

  private UsageException mistake(int line, String message, String hint) {
    return findings.mistake(line, message, hint);
  }
}
