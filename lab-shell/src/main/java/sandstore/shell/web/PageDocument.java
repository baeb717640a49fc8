// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sandstore.lab.text.ResourceText;

/**
 * Joins the page, its style and its scripts into one HTML document. Its security policy allows only
 * that script and style.
 */
public final class PageDocument {
  /** A string, a comment, or a sign with blanks that mean nothing. The groups are what stays. */
  private static final Pattern STYLE_PADDING =
      Pattern.compile("(?s)(\"[^\"]*\"|'[^']*')|/\\*.*?\\*/\\s*|\\s*([{};])\\s*|([:,])\\s+");

  private static final String LIVE_SCRIPT = script("live");
  private static final String STYLE = PageDesign.css() + style("page.css") + style("picture.css");
  private static final String LIVE_STYLE = STYLE + style("lesson.css");

  private static final String SITE_STYLE = LIVE_STYLE + style("site.css");

  /** On a disk, the pages of the site embed {@link #progress}. */
  private static final String OWN_FRAMES = "; frame-src file:";

  /** The policy of the live page: it may call its own server. */
  static final String LIVE_POLICY =
      policy(LIVE_SCRIPT, LIVE_STYLE) + "; connect-src 'self'; worker-src 'self'";

  private PageDocument() {}

  public static byte[] live() {
    return html("page.html", LIVE_POLICY, LIVE_SCRIPT, LIVE_STYLE, "");
  }

  /**
   * @param data Base64, so that no text of the cluster can end its element
   */
  static byte[] replay(String data) {
    String script = script("replay");
    return html("page.html", policy(script, STYLE), script, STYLE, data);
  }

  /** A lesson of the site; see {@link SiteLesson}. */
  static byte[] lesson(String data) {
    String script = script("lesson");
    return html("page.html", policy(script, SITE_STYLE) + OWN_FRAMES, script, SITE_STYLE, data);
  }

  /** The first page of the site. */
  static byte[] map(String data) {
    String script = script("map");
    String style = STYLE + style("site-map.css");
    return html("site-map.html", policy(script, style) + OWN_FRAMES, script, style, data);
  }

  /** The page that keeps a reader's progress for the other pages of the site. */
  static byte[] progress() {
    String script = script("keeper");
    return html("progress.html", policy(script, ""), script, "", "");
  }

  /** The script of the worker that reads one stream for all tabs. */
  static byte[] worker() {
    return script("worker").getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Joins the scripts that {@code bundles.txt} lists for a bundle. It leaves out indentation and
   * the lines that are only comments, so no string in a script may have several lines, and no line
   * of code may begin with an asterisk.
   */
  private static String script(String bundle) {
    return resource("bundles.txt")
        .lines()
        .filter(line -> !line.startsWith("#"))
        .map(Splitter.on(' ').omitEmptyStrings()::splitToList)
        .filter(words -> words.contains(bundle))
        .flatMap(words -> resource(words.get(0)).lines())
        .map(String::strip)
        .filter(line -> !line.matches("|//.*|/\\*.*\\*/|/\\*\\*|\\*( .*|/)?"))
        .collect(
            Collectors.collectingAndThen(
                Collectors.joining("\n", "'use strict';\n", ""), PageDesign::withTables));
  }

  private static String style(String name) {
    return STYLE_PADDING.matcher(resource(name)).replaceAll("$1$2$3");
  }

  private static String policy(String script, String style) {
    return "default-src 'none'; base-uri 'none'; form-action 'none'; img-src data:; script-src "
        + hash(script)
        + "; style-src "
        + hash(style);
  }

  private static byte[] html(String page, String policy, String script, String style, String data) {
    return resource(page)
        .replace("@POLICY@", policy)
        .replace("@STYLE@", style)
        .replace("@SCRIPT@", script)
        .replace("@DATA@", data)
        .getBytes(StandardCharsets.UTF_8);
  }

  private static String hash(String text) {
    return "'sha256-"
        + Base64.getEncoder()
            .encodeToString(Hashing.sha256().hashString(text, StandardCharsets.UTF_8).asBytes())
        + "'";
  }

  private static String resource(String name) {
    // The line ends matter: a browser unifies them before it compares the hash.
    return ResourceText.of(PageDocument.class, name);
  }
}
