// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sandstore.lab.output.OutputKind;

/**
 * Joins the page, its style and its scripts into one HTML document. Its security policy allows only
 * that script and style.
 */
public final class PageDocument {
  /**
   * Finds a comment, or a punctuation mark with its spaces. It also finds what must stay as it is:
   * a string, or the rest of a line from a template or a slash on. The groups hold what is kept.
   */
  private static final Pattern NEEDLESS =
      Pattern.compile(
          " ?/\\*.*?\\*/| // .*| ?([=,:;?{}()\\[\\]&|<>]) ?(?:// .*)?"
              + "|('(?:\\\\.|[^'\\\\])*+'|[\"`/].*)");

  private static final String COMMON =
      "dom json-lines frames player timeline keys clock flights marks flows site-layout overview logs messages chunks metrics ";
  private static final String CARDS = "card card-picture card-keys sketch ballot lesson main";
  private static final String LIVE_SCRIPT =
      script(
          COMMON
              + "stream lab-source command-runner command-line actions gestures "
              + "course "
              + CARDS);

  private static final String STYLE = style("page.css");
  private static final String LIVE_STYLE = STYLE + style("lesson.css");

  private static final String SITE_STYLE = LIVE_STYLE + style("site.css");

  /** The policy of the live page: it may call its own server. */
  static final String LIVE_POLICY =
      policy(LIVE_SCRIPT, LIVE_STYLE) + "; connect-src 'self'; worker-src 'self'";

  /** Recognises a replay or a page of the site. */
  static final OutputKind PAGE =
      OutputKind.beginning(
          """
          <!DOCTYPE html>
          <html lang="en">
          <head>
          <meta charset="utf-8">
          <meta http-equiv="Content-Security-Policy" content="default-src 'none'.*
          .*
          <title>Sandstore Lab(: the course)?</title>
          """);

  private PageDocument() {}

  public static byte[] live() {
    return html("page.html", LIVE_POLICY, LIVE_SCRIPT, LIVE_STYLE, "");
  }

  /**
   * @param data Base64, so that no text of the cluster can end its element
   */
  static byte[] replay(String data) {
    String script = script(COMMON + "file-source main");
    return html("page.html", policy(script, STYLE), script, STYLE, data);
  }

  /** A lesson of the site; see {@link SiteLesson}. */
  static byte[] lesson(String data) {
    String script =
        script(COMMON + "file-source progress recorded-source recorded-runner " + CARDS);
    return html("page.html", policy(script, SITE_STYLE), script, SITE_STYLE, data);
  }

  /** The first page of the site. */
  static byte[] map(String data) {
    String script = script("dom json-lines progress site-map");
    return html("site-map.html", policy(script, SITE_STYLE), script, SITE_STYLE, data);
  }

  /** The script of the worker that reads one stream for all tabs. */
  static byte[] worker() {
    return script("stream worker").getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Joins scripts, without their comments and needless spaces, because each replay contains them.
   * No string in them has several lines, and no line of code begins with an asterisk.
   */
  private static String script(String names) {
    return Splitter.on(' ')
        .splitToStream(names)
        .flatMap(name -> resource(name + ".js").lines())
        .map(String::strip)
        .filter(line -> !line.matches("|//.*|/\\*.*\\*/|/\\*\\*|\\*( .*|/)?"))
        .map(PageDocument::shorten)
        .collect(Collectors.joining("\n", "'use strict';\n", ""));
  }

  /** A line of JavaScript with the same meaning. */
  static String shorten(String line) {
    return NEEDLESS.matcher(line).replaceAll("$1$2");
  }

  /** Without comments and needless spaces, too. */
  private static String style(String name) {
    return resource(name)
        .replaceAll("/\\*.*?\\*/", "")
        .replaceAll("\\s*([{};]|: )\\s*", "$1")
        .replace(": ", ":");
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
    try {
      // A browser changes line ends before it compares the hash.
      return Resources.toString(
              Resources.getResource(PageDocument.class, name), StandardCharsets.UTF_8)
          .replace("\r", "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
