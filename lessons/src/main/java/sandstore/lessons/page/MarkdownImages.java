// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Image;
import org.commonmark.node.SourceSpan;
import sandstore.lab.reply.Markup;

/** Reads and changes the images of a Markdown text. Pure. */
public final class MarkdownImages {
  private MarkdownImages() {}

  /** The path of its file, without {@code ./} and with a blank for {@code %20}. */
  public static String name(Image image) {
    String path = image.getDestination().replaceFirst("^(\\./)+", "");
    try {
      return URLDecoder.decode(path.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException plainPercentSign) {
      return path;
    }
  }

  /** What stands for the image where it cannot be drawn. */
  static String inWords(Image image) {
    return "[image: %s]".formatted((MarkdownText.words(image) + " (" + name(image) + ")").strip());
  }

  /**
   * The text with other addresses in its images. Each caption is repeated below its image, because
   * Markdown viewers do not show it.
   *
   * @param address for the name of an image; it must need no escaping
   */
  public static String withAddresses(String markdown, UnaryOperator<String> address) {
    List<Image> images = new ArrayList<>();
    MarkdownText.parseWithPositions(markdown)
        .accept(
            new AbstractVisitor() {
              @Override
              public void visit(Image image) {
                images.add(image);
              }
            });
    StringBuilder changed = new StringBuilder(markdown);
    for (Image image : images.reversed()) {
      SourceSpan last = image.getSourceSpans().getLast();
      String caption = Markup.markdown(MarkdownText.words(image));
      changed.replace(
          image.getSourceSpans().getFirst().getInputIndex(),
          last.getInputIndex() + last.getLength(),
          "![%s](%s)%s"
              .formatted(
                  caption,
                  address.apply(name(image)),
                  caption.isEmpty() ? "" : "<br>*" + caption + "*"));
    }
    return changed.toString();
  }
}
