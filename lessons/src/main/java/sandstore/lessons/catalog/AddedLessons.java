// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.catalog;

import com.google.common.io.MoreFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import sandstore.lab.process.LabHome;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonException;

/**
 * Copies of the lessons that were started from a file at the lab's prompt. The course map and the
 * web page can start them by their id, although the page may read no local file. A lesson with
 * images is kept as a zip file.
 */
public record AddedLessons(Path home) {
  private Path folder() {
    return home.resolve("added-lessons");
  }

  /** Replaces an earlier copy with the same id. It keeps none of an id that the lab has itself. */
  public void keep(Lesson lesson) throws IOException {
    if (LessonCatalog.graded().stream().anyMatch(own -> own.id().equals(lesson.id()))) {
      return;
    }
    Path text = Files.createDirectories(folder()).resolve(lesson.id() + ".md");
    Path withImages = folder().resolve(lesson.id() + ".zip");
    if (lesson.images().isEmpty()) {
      LabHome.replace(text, lesson.source().getBytes(StandardCharsets.UTF_8));
    } else {
      var zip = new ByteArrayOutputStream();
      ClassPack.write(List.of(lesson), Lesson::source, zip);
      LabHome.replace(withImages, zip.toByteArray());
    }
    Files.deleteIfExists(lesson.images().isEmpty() ? withImages : text);
  }

  /** By id. A copy that can no longer be read is left out. */
  public List<Lesson> all() throws IOException {
    if (!Files.isDirectory(folder())) {
      return List.of();
    }
    List<Lesson> all = new ArrayList<>(readable(folder()));
    for (Path file : MoreFiles.listFiles(folder())) {
      if (file.toString().endsWith(".zip")) {
        all.addAll(readable(file));
      }
    }
    all.sort(Comparator.comparing(Lesson::id));
    return List.copyOf(all);
  }

  private static List<Lesson> readable(Path source) throws IOException {
    try {
      return LessonCatalog.at(source, "added-lessons", note -> {}).all();
    } catch (LessonException | UsageException unreadable) {
      return List.of();
    }
  }
}
