package sandstore.lessons.catalog;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import sandstore.lessons.script.LearnersText;
import sandstore.lessons.script.Lesson;

/** Writes lessons for a class into a zip file, without solutions and wrong paths. */
public final class ClassPack {
  private ClassPack() {}

  /**
   * Writes the file.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the file exists
   */
  public static void write(List<Lesson> lessons, Path file) throws IOException {
    try (var zip =
        new ZipOutputStream(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW))) {
      for (Lesson lesson : lessons) {
        zip.putNextEntry(new ZipEntry(lesson.file()));
        zip.write(LearnersText.withExhibits(lesson).getBytes(StandardCharsets.UTF_8));
      }
    }
  }
}
