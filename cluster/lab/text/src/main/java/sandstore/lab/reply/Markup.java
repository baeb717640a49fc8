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

  private static final Pattern NOT_TEXT =
      Pattern.compile(
          "(?i)\\P{L}.*|true|false|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[- /.]?[0-9]+");

  private Markup() {}

  /** For a paragraph, heading, list item or table cell of Markdown. Outer blanks are dropped. */
  public static String markdown(String text) {
    return MARKDOWN.matcher(Style.sanitize(text).strip()).replaceAll("\\\\$0");
  }

  /** For the content of an element of HTML or SVG; not for an attribute. */
  public static String element(String text) {
    return XmlEscapers.xmlContentEscaper().escape(Style.sanitize(text));
  }

  /**
   * For a cell of a CSV file. A spreadsheet could read some texts as a formula, a number or a date;
   * they get an apostrophe first. So does a formula after a semicolon, where spreadsheets of many
   * countries split cells.
   */
  public static String spreadsheet(String text) {
    String cell = Style.sanitize(text).replaceAll(";(?=[\\s\"]*[-=+@])", ";'");
    return '"' + (NOT_TEXT.matcher(cell).matches() ? "'" : "") + cell.replace("\"", "\"\"") + '"';
  }
}
