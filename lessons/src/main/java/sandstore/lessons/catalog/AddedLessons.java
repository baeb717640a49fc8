// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.catalog;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import sandstore.lab.process.LabHome;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonException;

/**
 * Copies of the lessons that were started from a file at the lab's prompt. The course map and the
 * web page can start them by their id, although the page may read no local file.
 */
public record AddedLessons(Path home) {
  private Path folder() {
    return home.resolve("added-lessons");
  }

  /** Replaces an earlier copy with the same id. It keeps none of an id that the lab has itself. */
  public void keep(Lesson lesson) throws IOException {
    if (LessonCatalog.graded().stream().noneMatch(own -> own.id().equals(lesson.id()))) {
      LabHome.replace(
          Files.createDirectories(folder()).resolve(lesson.id() + ".md"),
          lesson.source().getBytes(StandardCharsets.UTF_8));
    }
  }

  /** By id. The list is empty if the copies can no longer be read. */
  public List<Lesson> all() throws IOException {
    try {
      return Files.isDirectory(folder())
          ? LessonCatalog.at(folder(), "added-lessons", note -> {}).all()
          : List.of();
    } catch (LessonException | UsageException unreadable) {
      return List.of();
    }
  }
}
