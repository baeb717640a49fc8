// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.LinkReferenceDefinition;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.ThematicBreak;

/**
 * Finds the blocks of a lesson that would vanish, or that learners would see although they must
 * not. It gets the blocks in the order of the file.
 */
final class BodySlips {
  private static final Pattern FENCE = Pattern.compile(" *(`{3,}|~{3,}) *([^`\\s]+)[^`]*");
  private static final Pattern AUTHORS = Pattern.compile("(?i)author|teacher|instructor|solution");
  private static final Set<String> WAYS = Set.of("solution", "wrong");

  private final Slips slips;
  private final int format;
  private final boolean isPuzzle;
  private boolean inScreen;
  private boolean hasTitle;

  /** The line of the open {@code <details>}; 0 outside of one. */
  private int details;

  /** Whether that part says, by its summary or its blocks, that it is for authors. */
  private boolean meantForAuthors;

  /**
   * @param isPuzzle the text above a puzzle's screen describes its hidden preparations
   */
  BodySlips(Slips slips, int format, boolean isPuzzle) {
    this.isPuzzle = isPuzzle;
    this.slips = slips;
    this.format = format;
  }

  /** Whether a block of HTML has nothing but closed comments. */
  static boolean isComment(String html) {
    return html.replaceAll("(?s)<!--.*?-->", "").isBlank();
  }

  /**
   * @param source the lines of the block
   * @param hidden whether the reader leaves its text out
   */
  void check(Node node, List<String> source, int line, boolean hidden) {
    switch (node) {
      case Heading heading when heading.getLevel() <= 2 -> heading(heading, source, line);
      case HtmlBlock html -> html(html.getLiteral(), source, line);
      case FencedCodeBlock fence when BlockReader.plays(fence) -> {
        unclosed(fence, source, line);
        placed(BlockReader.kind(fence.getInfo()), line);
      }
      default -> text(node, source, line, hidden);
    }
  }

  private void heading(Heading heading, List<String> source, int line) {
    if (source.getFirst().contains("![")) {
      slips.add(line, "a heading shows no image; put it below the heading");
    }
    if (heading.getLevel() == 1) {
      if (details == 0 && (hasTitle || inScreen)) {
        slips.add(
            line, "learners never see this heading; a screen begins with ##, and a card with ###");
      }
      hasTitle = true;
      return;
    }
    if (details > 0) {
      slips.add(
          details,
          "this <details> is not closed before the next screen, so a pack would lose that screen");
      details = 0;
    }
    inScreen = true;
    if (source.size() > 2 || (source.size() == 2 && source.getFirst().matches(".*[.:] *"))) {
      slips.add(
          line + source.size() - 1,
          "this line makes the text above it the heading of a screen; put an empty line between them");
    }
    if (format > 1 && source.getFirst().matches(".*(?<!\\\\)\\{[a-z][\\w.]*}.*")) {
      slips.add(line, "a heading shows its braces as they are, and no value");
    }
  }

  private void html(String html, List<String> source, int line) {
    if (html.contains("<details")) {
      details = line;
      meantForAuthors = false;
    }
    if (details > 0) {
      meantForAuthors |= AUTHORS.matcher(html).find();
      swallowedBlock(
          source, line, "this block is part of the HTML above it; put an empty line between them");
      if (html.contains("</details>")) {
        closeDetails(html, line);
      }
    } else if (html.stripLeading().startsWith("<in-")) {
      slips.add(line, "learners never see this text; put the tag into the line of its first words");
    } else if (!isComment(html)) {
      slips.add(
          line,
          !html.stripLeading().startsWith("<!--")
              ? ShownText.NO_HTML
              : html.contains("-->")
                  ? "learners never see the text beside this comment; give it a line of its own"
                  : "this comment is not closed, so it hides the rest of the file");
    } else if (html.matches("(?is) *<!-- *highlight *:.*")
        && !LearnersText.FOCUS.matcher(html).matches()) {
      slips.add(line, "highlight takes one word");
    } else if (format < 4
        && html.matches("(?is) *<!-- *(card *-->|(mark|show|moment|practice) *:).*")) {
      slips.add(line, "this comment needs format: 4");
    }
  }

  private void closeDetails(String html, int line) {
    if (!meantForAuthors) {
      slips.add(
          details,
          "learners never see what <details> holds; if that is meant, add <summary>For authors</summary>");
    }
    if (!isComment(html.substring(html.lastIndexOf("</details>") + "</details>".length()))) {
      slips.add(
          line, "learners never see the text after </details>; put an empty line between them");
    }
    details = 0;
  }

  private void placed(String kind, int line) {
    boolean forAuthors = WAYS.contains(kind);
    meantForAuthors |= forAuthors || kind.equals("exhibit");
    if (forAuthors && details == 0) {
      slips.add(line, "a pack would show this block to learners; put it inside <details>");
    } else if (!forAuthors && !kind.equals("exhibit") && details > 0) {
      slips.add(line, "a pack would lose this block; put it outside of <details>");
    }
  }

  private void text(Node node, List<String> source, int line, boolean hidden) {
    if (node instanceof FencedCodeBlock fence) {
      unclosed(fence, source, line);
    } else if (node instanceof IndentedCodeBlock) {
      swallowedBlock(
          source,
          line,
          "an indented block is not run, and learners read it as text; do not indent it");
    }
    if (details > 0 && node instanceof Paragraph && source.getLast().contains("</details>")) {
      slips.add(line + source.size() - 1, "give </details> a line of its own");
      details = 0;
      return;
    }
    if (details > 0 || node instanceof ThematicBreak || node instanceof LinkReferenceDefinition) {
      return;
    }
    if (hidden) {
      slips.add(
          line,
          "before format 6, learners never see the text between </details> and the next screen");
    } else if (!inScreen && !isPuzzle) {
      slips.add(
          line,
          "learners never see the text above the first screen (## Title); move it, or put it in <!-- -->");
    }
    for (int i = 0; node instanceof Paragraph && i < source.size(); i++) {
      if (source.get(i).matches(" *#{2,}\\p{L}.*")) {
        slips.add(line + i, "this is no heading; put a blank after its last #");
      }
    }
  }

  private void unclosed(FencedCodeBlock fence, List<String> source, int line) {
    String opening =
        Objects.requireNonNullElse(fence.getFenceCharacter(), "`")
            .repeat(Objects.requireNonNullElse(fence.getOpeningFenceLength(), 3));
    for (int i = 1; i < source.size(); i++) {
      Matcher inner = FENCE.matcher(source.get(i));
      if (inner.matches()
          && inner.group(1).equals(opening)
          && BlockReader.kinds().contains(inner.group(2))) {
        slips.add(line, "this block is not closed before the one in line " + (line + i));
        return;
      }
    }
    if (fence.getClosingFenceLength() == null) {
      slips.add(line, "this block is not closed; end it with " + opening);
    }
  }

  private void swallowedBlock(List<String> source, int line, String message) {
    for (int i = 0; i < source.size(); i++) {
      Matcher fence = FENCE.matcher(source.get(i));
      if (fence.matches() && BlockReader.kinds().contains(fence.group(2))) {
        slips.add(line + i, message);
      }
    }
  }
}
