// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.catalog;

import com.google.common.io.MoreFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import sandstore.lab.process.LabHome;
import sandstore.lab.process.OwnFiles;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonException;
import sandstore.wire.file.HomeFile;

/**
 * Copies of the lessons that were started from a file at the lab's prompt. The course map and the
 * web page can start them by their id, although the page may read no local file. A lesson with
 * images is kept as a zip file.
 */
public record AddedLessons(Path home) {
  private static final HomeFile FOLDER = new HomeFile("added-lessons");

  /**
   * Replaces the lab's earlier copy with the same id. It keeps none of an id that the lab has
   * itself.
   */
  public void keep(Lesson lesson) throws IOException {
    if (LessonCatalog.graded().stream().anyMatch(own -> own.id().equals(lesson.id()))) {
      return;
    }
    OwnFiles files = new OwnFiles(home);
    HomeFile text = new HomeFile(FOLDER.name() + "/" + lesson.id() + ".md");
    HomeFile withImages = new HomeFile(FOLDER.name() + "/" + lesson.id() + ".zip");
    if (lesson.images().isEmpty()) {
      files.write(text, lesson.source().getBytes(StandardCharsets.UTF_8), LabHome::replace);
    } else {
      var zip = new ByteArrayOutputStream();
      ClassPack.write(List.of(lesson), Lesson::source, zip);
      files.write(withImages, zip.toByteArray(), LabHome::replace);
    }
    files.delete(lesson.images().isEmpty() ? withImages : text);
  }

  /** By id. A copy that can no longer be read is left out. */
  public List<Lesson> all() throws IOException {
    Map<String, Lesson> byId = new TreeMap<>();
    // A copy that the lab has kept aside is newer than the file that had its name.
    for (Path folder : List.of(FOLDER.usual(home), FOLDER.aside(home))) {
      for (Path source : sources(folder)) {
        readable(source).forEach(lesson -> byId.put(lesson.id(), lesson));
      }
    }
    return List.copyOf(byId.values());
  }

  /** The folder for its texts, and its zip files. */
  private static List<Path> sources(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    return Stream.concat(
            Stream.of(folder),
            MoreFiles.listFiles(folder).stream().filter(file -> file.toString().endsWith(".zip")))
        .toList();
  }

  private static List<Lesson> readable(Path source) throws IOException {
    try {
      return LessonCatalog.at(source, FOLDER.name(), note -> {}).all();
    } catch (LessonException | UsageException unreadable) {
      return List.of();
    }
  }
}
