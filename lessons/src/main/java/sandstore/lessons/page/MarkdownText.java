package sandstore.lessons.page;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.BlockQuote;
import org.commonmark.node.BulletList;
import org.commonmark.node.Code;
import org.commonmark.node.Emphasis;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.OrderedList;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.StrongEmphasis;
import org.commonmark.node.Text;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;
import sandstore.lab.InterfaceText;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.WordWrap;

/** Lays out Markdown as lines for a terminal, with the styles of {@link Style}. */
public final class MarkdownText {
  /** Longer lines are hard to read. */
  private static final int WIDEST = 84;

  private static final int NARROWEST = 20;

  /** Replaces the spaces of inline code while a paragraph is wrapped. */
  private static final char NO_BREAK = '\u00a0';

  private static final WordWrap WRAP = new WordWrap(character -> 1);

  private static final List<Extension> TABLES = List.of(TablesExtension.create());
  static final Parser PARSER = parser().build();

  private MarkdownText() {}

  /**
   * Lays out a text.
   *
   * @param columns of the terminal
   */
  public static List<String> lines(String markdown, int columns) {
    int width = Math.max(NARROWEST, Math.min(WIDEST, columns - 1));
    return blocks(PARSER.parse(InterfaceText.forTerminal(markdown)), width);
  }

  /** The words of one paragraph, on one line and without styles. */
  public static String plain(String markdown) {
    return words(PARSER.parse(markdown));
  }

  /** The words of a paragraph or a heading, on one line and without styles. */
  public static String words(Node block) {
    return Style.strip(inline(block, false)).replace(NO_BREAK, ' ').strip();
  }

  /** Parses a text as it is shown, and keeps the position of each node. */
  public static Node parseWithPositions(String markdown) {
    return parser()
        .includeSourceSpans(IncludeSourceSpans.BLOCKS_AND_INLINES)
        .build()
        .parse(markdown);
  }

  private static Parser.Builder parser() {
    return Parser.builder().extensions(TABLES).customInlineContentParserFactory(new Formulas());
  }

  /** The address behind a link's words; empty if the words are the address. */
  static String address(Link link) {
    boolean repeats =
        link.getFirstChild() instanceof Text text
            && link.getDestination().endsWith(text.getLiteral())
            && text.getLiteral().matches("\\w+://.*|\\S+@\\S+");
    return repeats ? "" : " (" + link.getDestination() + ")";
  }

  private static List<String> blocks(Node parent, int width) {
    List<String> lines = new ArrayList<>();
    for (Node node = parent.getFirstChild(); node != null; node = node.getNext()) {
      List<String> block = block(node, Math.max(NARROWEST, width));
      if (!lines.isEmpty() && !block.isEmpty()) {
        lines.add("");
      }
      lines.addAll(block);
    }
    return lines;
  }

  private static List<String> block(Node node, int width) {
    if (node instanceof Paragraph) {
      return wrap(inline(node, false), width);
    }
    if (node instanceof Heading) {
      return wrap(inline(node, true), width);
    }
    if (node instanceof FencedCodeBlock code) {
      return code(code.getLiteral());
    }
    if (node instanceof IndentedCodeBlock code) {
      return code(code.getLiteral());
    }
    if (node instanceof BulletList) {
      return items(node, width, -1);
    }
    if (node instanceof OrderedList list) {
      Integer first = list.getMarkerStartNumber();
      return items(node, width, first == null ? 1 : first);
    }
    if (node instanceof BlockQuote) {
      return blocks(node, width - 2).stream().map(l -> Style.DIM.of("│") + " " + l).toList();
    }
    return node instanceof TableBlock table ? MarkdownTable.lines(table, width) : List.of();
  }

  private static List<String> code(String literal) {
    return literal
        .lines()
        .map(l -> l.isEmpty() ? "" : "    " + Style.NODE.of(Style.sanitize(l)))
        .toList();
  }

  /**
   * @param number of the first item; -1 for bullets
   */
  private static List<String> items(Node list, int width, int number) {
    List<String> lines = new ArrayList<>();
    int n = number;
    for (Node item = list.getFirstChild(); item != null; item = item.getNext()) {
      String mark = number < 0 ? "  - " : String.format(Locale.ROOT, "%3d. ", n++);
      String blank = " ".repeat(mark.length());
      for (String line : blocks(item, width - mark.length())) {
        lines.add(line.isEmpty() ? "" : mark + line);
        mark = blank;
      }
    }
    return lines;
  }

  /** Wraps a result of {@link #inline}. Code is broken only if it is wider than a line. */
  static List<String> wrap(String inline, int width) {
    String text =
        Splitter.on(' ')
            .omitEmptyStrings()
            .splitToStream(inline)
            .map(word -> Style.strip(word).length() > width ? word.replace(NO_BREAK, ' ') : word)
            .collect(Collectors.joining(" "));
    return text.isEmpty()
        ? List.of()
        : WRAP.lines(text, width).stream().map(line -> line.replace(NO_BREAK, ' ')).toList();
  }

  /** The styled text of a paragraph, a heading or a cell, on one line. */
  static String inline(Node parent, boolean strong) {
    StringBuilder line = new StringBuilder();
    for (Node node = parent.getFirstChild(); node != null; node = node.getNext()) {
      if (node instanceof Text text) {
        line.append(prose(text.getLiteral(), strong));
      } else if (node instanceof Code code) {
        line.append(Style.NODE.of(Style.sanitize(code.getLiteral()).replace(' ', NO_BREAK)));
      } else if (node instanceof SoftLineBreak || node instanceof HardLineBreak) {
        line.append(' ');
      } else if (node instanceof Image image) {
        line.append(prose(MarkdownImages.inWords(image), strong));
      } else if (node instanceof HtmlInline html) {
        line.append(prose(InlineHtml.text(html), strong));
      } else {
        line.append(
            inline(node, strong || node instanceof StrongEmphasis || node instanceof Emphasis));
        if (node instanceof Link link) {
          line.append(prose(address(link), strong));
        }
      }
    }
    return line.toString();
  }

  private static String prose(String text, boolean strong) {
    String clean = Style.sanitize(text.replaceAll("\\s", " "));
    return strong ? clean.replaceAll("[^ ]+", Style.STRONG.of("$0")) : clean;
  }
}
