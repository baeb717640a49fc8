package sandstore.lessons.catalog;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import sandstore.lessons.script.LearnersText;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonImage;

/** Writes lessons for a class into a zip file, without solutions and wrong paths. */
public final class ClassPack {
  private ClassPack() {}

  /** Writes the zip file to the stream, and closes it. */
  public static void write(List<Lesson> lessons, OutputStream out) throws IOException {
    write(lessons, LearnersText::withExhibits, out);
  }

  /**
   * The images lie beside their lesson. A lesson gets a folder of its own if another one has a
   * different image of the same name.
   */
  static void write(List<Lesson> lessons, Function<Lesson, String> text, OutputStream out)
      throws IOException {
    Map<String, LessonImage> written = new HashMap<>();
    Set<String> names = new HashSet<>();
    try (var zip = new ZipOutputStream(out)) {
      for (Lesson lesson : lessons) {
        boolean collides =
            lesson.images().stream()
                .anyMatch(image -> !written.getOrDefault(image.name(), image).equals(image));
        String folder = collides ? lesson.id() + ".lesson/" : "";
        String name = lesson.file().replaceFirst("^.*/", "");
        zip.putNextEntry(
            new ZipEntry(folder + (names.add(name) ? name : lesson.id() + "." + name)));
        zip.write(text.apply(lesson).getBytes(StandardCharsets.UTF_8));
        for (LessonImage image : lesson.images()) {
          if (written.putIfAbsent(folder + image.name(), image) == null) {
            zip.putNextEntry(new ZipEntry(folder + image.name()));
            image.bytes().writeTo(zip);
          }
        }
      }
    }
  }
}
