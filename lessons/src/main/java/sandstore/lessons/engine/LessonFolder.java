package sandstore.lessons.engine;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import sandstore.lab.Lab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lessons.script.Lesson;

/**
 * A lesson's own folder in the lab's home. It holds the files that the lesson brings. The lines
 * that a lesson types can reach no other local file, because others may have written the lesson.
 */
record LessonFolder(Lab lab, Lesson lesson, Path path) {
  /** Makes the folder with the lesson's files, and removes those of an earlier lesson. */
  static LessonFolder create(Lab lab, Lesson lesson) throws IOException {
    LessonFolder folder = new LessonFolder(lab, lesson, lab.home().resolve("lesson"));
    folder.clear();
    Files.createDirectories(folder.path);
    for (Lesson.Exhibit exhibit : lesson.exhibits()) {
      Files.writeString(folder.path.resolve(exhibit.name()), exhibit.text());
    }
    return folder;
  }

  /** Runs a line of the lesson. */
  CommandResult run(String line, Consumer<Reply> replies) {
    return lab.runConfined(line, path, replies);
  }

  /** One of the lesson's files. */
  Optional<Path> file(String name) {
    boolean exhibited = lesson.exhibits().stream().anyMatch(e -> e.name().equals(name));
    return exhibited ? Optional.of(path.resolve(name)) : Optional.empty();
  }

  void clear() throws IOException {
    if (Files.isDirectory(path)) {
      MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
