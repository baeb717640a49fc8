// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.IIOException;
import javax.imageio.ImageIO;
import javax.imageio.stream.MemoryCacheImageInputStream;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Palette;
import sandstore.shell.view.draw.Theme;

/**
 * Recognises a PNG file of {@code export}. Java has encoded it, so no editor has saved it since,
 * and it shows the two bars of a view in the colours of a theme.
 */
final class ExportedPng {
  /** 8-bit RGB, no other chunk before the pixels, and the compression level of Java's encoder. */
  private static final Pattern HEADER =
      Pattern.compile("(?s)\\x89PNG.{8}IHDR\\x00\\x00..\\x00\\x00..\\x08\\x02.{11}IDATx\\^");

  private static final int HEADER_BYTES = 43;

  private ExportedPng() {}

  static boolean recognises(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      if (!HEADER.matcher(new String(in.readNBytes(HEADER_BYTES), ISO_8859_1)).matches()
          || ModuleLayer.boot().findModule("java.desktop").isEmpty()) {
        return false;
      }
    }
    try (InputStream in = Files.newInputStream(file)) {
      BufferedImage image = ImageIO.read(new MemoryCacheImageInputStream(in));
      return image != null && Stream.of(Theme.values()).anyMatch(theme -> showsView(image, theme));
    } catch (IIOException damaged) {
      return false;
    }
  }

  private static boolean showsView(BufferedImage image, Theme theme) {
    int bar = Palette.background(theme.look(Ink.BAR), theme);
    int bottom = image.getHeight() - 1;
    return colour(image, 0, 0) == bar
        && colour(image, 0, bottom) == bar
        && colour(image, image.getWidth() - 1, bottom) == bar
        && IntStream.range(0, bottom)
            .anyMatch(y -> colour(image, 0, y) == Palette.defaultBackground(theme));
  }

  private static int colour(BufferedImage image, int x, int y) {
    return image.getRGB(x, y) & 0xffffff;
  }
}
