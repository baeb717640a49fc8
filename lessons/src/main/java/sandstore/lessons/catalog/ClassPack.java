package sandstore.lessons.catalog;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import sandstore.lessons.script.LearnersText;
import sandstore.lessons.script.Lesson;

/** Writes lessons for a class into a zip file, without solutions and wrong paths. */
public final class ClassPack {
  private ClassPack() {}

  /** Writes the zip file to the stream, and closes it. */
  public static void write(List<Lesson> lessons, OutputStream out) throws IOException {
    try (var zip = new ZipOutputStream(out)) {
      for (Lesson lesson : lessons) {
        zip.putNextEntry(new ZipEntry(lesson.file()));
        zip.write(LearnersText.withExhibits(lesson).getBytes(StandardCharsets.UTF_8));
      }
    }
  }
}
