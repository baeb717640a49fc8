// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.reply;

import com.google.common.xml.XmlEscapers;
import java.util.regex.Pattern;

/** Escapes untrusted text, so that a report shows it as one line of text. Pure. */
public final class Markup {
  private static final Pattern MARKDOWN =
      Pattern.compile(
          "[\\\\`*\\[\\]<>&|~$#@]"
              + "|(?<!\\p{Alnum})_|_(?!\\p{Alnum})" // inside a word, it is no emphasis
              + "|^[-+=]|(?<=^[0-9]{1,9})[.)]" // the start of a list or a rule
              + "|:(?=//)|(?<=(?i:www))\\."); // an address that would become a link

  private Markup() {}

  /** For a paragraph, heading, list item or table cell of Markdown. Outer blanks are dropped. */
  public static String markdown(String text) {
    return MARKDOWN.matcher(Style.sanitize(text).strip()).replaceAll("\\\\$0");
  }

  /** For the content of an element of HTML or SVG; not for an attribute. */
  public static String element(String text) {
    return XmlEscapers.xmlContentEscaper().escape(Style.sanitize(text));
  }
}
