// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import java.util.Base64;
import java.util.Locale;
import sandstore.lab.syntax.UsageException;

/**
 * An image that a lesson brings.
 *
 * @param name its path, from the folder of the lesson's file
 * @param type its media type, as its content shows it
 */
public record LessonImage(String name, String type, ByteString bytes) {
  public static final int MOST_BYTES = 2 << 20;

  /**
   * @throws UsageException if the name is an address, leaves the folder, or has another ending
   */
  static void requireUsable(String name) {
    if (name.matches("(?s)([A-Za-z][A-Za-z0-9+.-]+:|//).*")) {
      throw new UsageException(
          "a lesson loads nothing from an address; save the image beside the lesson");
    }
    if (("/" + name).matches("(?s).*(/\\.{0,2}/|[\\\\:\\p{Cntrl}]).*")) {
      throw new UsageException(
          "name a file inside the lesson's folder, like map.png or images/map.png");
    }
    if (!name.matches("(?i).*\\.(png|jpe?g|gif|svg)")) {
      throw new UsageException("an image is a file that ends in .png, .jpg, .gif or .svg");
    }
  }

  /**
   * @throws UsageException if the bytes are too many, or no image that a lesson can show
   */
  static LessonImage of(String name, byte[] bytes) {
    if (bytes.length > MOST_BYTES) {
      throw new UsageException(
          "an image has at most " + (MOST_BYTES >> 20) + " MiB; scale it down");
    }
    return new LessonImage(name, "image/" + kind(name, bytes), ByteString.copyFrom(bytes));
  }

  private static String kind(String name, byte[] bytes) {
    if (name.toLowerCase(Locale.ROOT).endsWith(".svg")) {
      SvgCheck.requirePassive(bytes);
      return "svg+xml";
    }
    String text = new String(bytes, ISO_8859_1);
    // Each format has a mark at its end, which a file that was cut off lacks.
    if (text.startsWith("\u0089PNG\r\n") && text.contains("IEND")) {
      return "png";
    }
    if (text.startsWith("\u00ff\u00d8\u00ff") && text.contains("\u00ff\u00d9")) {
      return "jpeg";
    }
    if (text.startsWith("GIF8") && text.contains("\0;")) {
      return "gif";
    }
    throw new UsageException("the file is no complete PNG, JPEG or GIF; export it again");
  }

  /** The image as an address that holds its bytes. */
  public String dataUri() {
    return "data:" + type + ";base64," + Base64.getEncoder().encodeToString(bytes.toByteArray());
  }
}
