// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.page;

import java.util.regex.Pattern;
import org.commonmark.node.HtmlInline;

/** Tells HTML from words in angle brackets, such as {@code kill <node>}. Pure. */
public final class InlineHtml {
  private static final Pattern BREAK = Pattern.compile("(?i)<br */?>");
  private static final Pattern ELEMENT =
      Pattern.compile(
          "(?s)</.*|<[^>]*=.*|<(b|big|center|code|del|div|em|font|i|ins|kbd|mark|p|s|small|span"
              + "|strike|strong|sub|sup|tt|u|details|summary)>");

  private InlineHtml() {}

  /** Whether it is the tag of an element, whose effect the lab does not show. */
  public static boolean isElement(HtmlInline html) {
    return !isComment(html) && ELEMENT.matcher(html.getLiteral()).matches();
  }

  public static boolean isComment(HtmlInline html) {
    return html.getLiteral().startsWith("<!--");
  }

  /** What the reader sees in its place. */
  static String text(HtmlInline html) {
    if (BREAK.matcher(html.getLiteral()).matches()) {
      return " ";
    }
    return isComment(html) || isElement(html) ? "" : html.getLiteral();
  }
}
