// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.page;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.BlockQuote;
import org.commonmark.node.BulletList;
import org.commonmark.node.Code;
import org.commonmark.node.Emphasis;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.ListItem;
import org.commonmark.node.Node;
import org.commonmark.node.OrderedList;
import org.commonmark.node.Paragraph;
import org.commonmark.node.StrongEmphasis;
import org.commonmark.node.Text;
import sandstore.lab.InterfaceText;
import sandstore.lab.reply.Style;

/**
 * Converts Markdown for the web page. A node is a string, or a list of a tag and its children. It
 * has no attribute, so a lesson can bring no link or script. A list {@code ol} that does not begin
 * with 1 has its first number before its items. An {@code img} has the name of one of the lesson's
 * images, and its caption.
 */
public final class MarkdownTree {
  private static final Map<Class<?>, String> TAGS =
      Map.ofEntries(
          Map.entry(Paragraph.class, "p"),
          Map.entry(Heading.class, "h3"),
          Map.entry(BlockQuote.class, "blockquote"),
          Map.entry(BulletList.class, "ul"),
          Map.entry(OrderedList.class, "ol"),
          Map.entry(ListItem.class, "li"),
          Map.entry(StrongEmphasis.class, "strong"),
          Map.entry(Emphasis.class, "em"),
          Map.entry(TableBlock.class, "table"),
          Map.entry(TableRow.class, "tr"),
          Map.entry(TableCell.class, "td"));

  private MarkdownTree() {}

  /** The blocks of a text. */
  public static List<Object> of(String markdown) {
    List<Object> blocks = new ArrayList<>();
    addChildren(MarkdownText.PARSER.parse(Style.strip(InterfaceText.forPage(markdown))), blocks);
    return blocks;
  }

  private static void addChildren(Node parent, List<Object> to) {
    for (Node node = parent.getFirstChild(); node != null; node = node.getNext()) {
      String tag = TAGS.get(node.getClass());
      if (tag != null) {
        List<Object> element = new ArrayList<>(List.of(tag));
        if (node instanceof OrderedList list && !Objects.equals(list.getMarkerStartNumber(), 1)) {
          element.add(Objects.requireNonNullElse(list.getMarkerStartNumber(), 1));
        }
        addChildren(node, element);
        to.add(element);
      } else if (node instanceof Text text) {
        to.add(text.getLiteral());
      } else if (node instanceof Image image) {
        to.add(List.of("img", MarkdownImages.name(image), MarkdownText.words(image)));
      } else if (node instanceof HtmlInline html) {
        to.add(InlineHtml.text(html));
      } else if (node instanceof Code code) {
        to.add(List.of("code", code.getLiteral()));
      } else if (node instanceof FencedCodeBlock code) {
        to.add(List.of("pre", code.getLiteral()));
      } else if (node instanceof IndentedCodeBlock code) {
        to.add(List.of("pre", code.getLiteral()));
      } else {
        addChildren(node, to);
        to.add(node instanceof Link link ? MarkdownText.address(link) : " ");
      }
    }
  }
}
