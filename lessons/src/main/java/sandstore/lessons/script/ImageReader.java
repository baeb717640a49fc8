// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

/** Reads the images that a lesson names. */
final class ImageReader {
  private static final int MOST_BYTES = 8 << 20;

  private ImageReader() {}

  /**
   * @param named the first line of each name
   * @param wrong gets the line and the message for each image that is missing or unusable
   */
  static List<LessonImage> read(
      Map<String, Integer> named, ImageFolder folder, BiConsumer<Integer, String> wrong) {
    List<LessonImage> images = new ArrayList<>();
    named.forEach((name, line) -> {
      String image = "the image " + Style.sanitize(name) + ": ";
      try {
        LessonImage.requireUsable(name);
        LessonImage found = LessonImage.of(name, folder.read(name));
        if (size(images) + found.bytes().size() > MOST_BYTES) {
          throw new UsageException(
              "all images of a lesson have at most " + (MOST_BYTES >> 20) + " MiB");
        }
        images.add(found);
      } catch (NoSuchFileException | InvalidPathException e) {
        wrong.accept(line, image + "there is no such file beside the lesson");
      } catch (IOException e) {
        wrong.accept(line, image + "the file cannot be read");
      } catch (UsageException e) {
        wrong.accept(line, image + e.getMessage());
      }
    });
    return List.copyOf(images);
  }

  private static int size(List<LessonImage> images) {
    return images.stream().mapToInt(image -> image.bytes().size()).sum();
  }
}
