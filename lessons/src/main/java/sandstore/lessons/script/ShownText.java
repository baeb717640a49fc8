// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import com.google.common.base.CharMatcher;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.LinkReferenceDefinition;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import sandstore.lessons.page.InlineHtml;
import sandstore.lessons.page.MarkdownImages;
import sandstore.lessons.page.MarkdownText;

/** Finds the Markdown in a text for learners that no card can show, and the images. */
final class ShownText {
  static final String NO_HTML =
      "the lab shows no HTML; write this in Markdown, or put it in `backticks`";
  private static final String NO_FOOTNOTE = "a card has no footnotes; put the note into the text";
  private static final Pattern INTERFACE = Pattern.compile("</?in-(?:terminal|page)>");

  /** What other dialects of Markdown give a meaning, and CommonMark leaves as text. */
  private static final Map<Pattern, String> OTHER_DIALECTS =
      Map.of(
          Pattern.compile("\\[\\^[^]\\s]+]"), NO_FOOTNOTE,
          Pattern.compile("~~"), "the lab strikes nothing through; say it in words",
          Pattern.compile("!\\[[^]]*]"),
              "this is no image; write ![caption](file.png), with %20 for a blank in the name");

  /** The first line that names each image. */
  final Map<String, Integer> images = new LinkedHashMap<>();

  private final Slips slips;

  ShownText(Slips slips) {
    this.slips = slips;
  }

  /**
   * @param lines of Markdown, one for each line of the file
   * @param firstLine from 1
   */
  void check(List<String> lines, int firstLine) {
    checkInterfaceTags(lines, firstLine);
    String markdown = INTERFACE.matcher(String.join("\n", lines)).replaceAll("");
    visit(MarkdownText.parseWithPositions(markdown), lines, firstLine);
  }

  private void checkInterfaceTags(List<String> lines, int firstLine) {
    String open = "";
    int openLine = 0;
    for (int i = 0; i < lines.size(); i++) {
      for (var tag : INTERFACE.matcher(lines.get(i)).results().toList()) {
        if (open.isEmpty() && !tag.group().startsWith("</")) {
          open = tag.group();
          openLine = firstLine + i;
        } else if (tag.group().equals(open.replace("<", "</"))) {
          open = "";
        }
      }
    }
    if (!open.isEmpty()) {
      slips.add(openLine, open + " is not closed on its card, so it hides the rest of the text");
    }
  }

  private void visit(Node parent, List<String> lines, int firstLine) {
    for (Node node = parent.getFirstChild(); node != null; node = node.getNext()) {
      if (!node.getSourceSpans().isEmpty()) {
        int index = node.getSourceSpans().getFirst().getLineIndex();
        check(node, lines.get(index), firstLine + index);
      }
      visit(node, lines, firstLine);
    }
  }

  private void check(Node node, String source, int line) {
    switch (node) {
      case Text text ->
          OTHER_DIALECTS.forEach((pattern, message) -> {
            if (pattern.matcher(text.getLiteral()).find() && pattern.matcher(source).find()) {
              slips.add(line, message);
            }
          });
      case Image image -> images.putIfAbsent(MarkdownImages.name(image), line);
      case HtmlInline html when InlineHtml.isElement(html) -> slips.add(line, NO_HTML);
      case HtmlInline html -> comment(html.getLiteral(), line);
      case HtmlBlock html when BodySlips.isComment(html.getLiteral()) ->
          comment(html.getLiteral(), line);
      case HtmlBlock _ -> slips.add(line, NO_HTML);
      case LinkReferenceDefinition link ->
          slips.add(
              line,
              link.getLabel().startsWith("^")
                  ? NO_FOOTNOTE
                  : "other cards do not know this reference; write [words](address) in the text");
      case TableRow row when cells(source) > children(row) ->
          slips.add(line, "this row has more cells than the table's heading; write \\| for a bar");
      default -> {}
    }
  }

  private void comment(String html, int line) {
    if (Misspellings.isDirective(html)) {
      slips.add(
          line,
          "this comment does nothing here; give it a line of its own, outside of blocks and lists");
    }
  }

  private static int cells(String row) {
    String inner = CharMatcher.anyOf("| >").trimFrom(row.replace("\\|", ""));
    return CharMatcher.is('|').countIn(inner) + 1;
  }

  private static int children(Node parent) {
    int count = 0;
    for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
      count++;
    }
    return count;
  }
}
