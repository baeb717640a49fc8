package sandstore.lessons.engine;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.lab.CommandSource;
import sandstore.lab.Lab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;

/**
 * A lesson's own folder in the lab's home. It holds the files that the lesson brings. The lines
 * that a lesson types can reach no other local file, because others may have written the lesson.
 */
record LessonFolder(Lab lab, Lesson lesson, Path path, LessonClock clock) {
  /** Makes the folder with the lesson's files, and removes those of an earlier lesson. */
  static LessonFolder create(Lab lab, Lesson lesson) throws IOException {
    LessonFolder folder =
        new LessonFolder(lab, lesson, lab.home().resolve("lesson"), new LessonClock(lab, lesson));
    folder.clear();
    Files.createDirectories(folder.path);
    for (Lesson.Exhibit exhibit : lesson.exhibits()) {
      Files.writeString(folder.path.resolve(exhibit.name()), exhibit.text());
    }
    return folder;
  }

  /** Runs a line of the lesson; see {@link LessonClock}. */
  CommandResult run(String line, Consumer<Reply> replies) {
    return clock.run(line, new CommandSource(path, CommandSource.Access.CONFINED, replies));
  }

  /** One of the lesson's files. */
  Optional<Path> file(String name) {
    boolean exhibited = lesson.exhibits().stream().anyMatch(e -> e.name().equals(name));
    return exhibited || isSample(name) ? Optional.of(path.resolve(name)) : Optional.empty();
  }

  /** From format 3 on, the learner can use a file that the lesson has made with {@code sample}. */
  private boolean isSample(String name) {
    return lesson.format() >= 3
        && Files.isRegularFile(path.resolve(name))
        && Stream.concat(
                lesson.puzzle().stream().flatMap(puzzle -> puzzle.setup().stream()),
                lesson.screens().stream()
                    .flatMap(screen -> screen.parts(ScreenPart.Typing.class))
                    .flatMap(typing -> typing.lines().stream()))
            .anyMatch(line -> line.text().matches("sample \\S+ " + Pattern.quote(name) + "( .*)?"));
  }

  void clear() throws IOException {
    if (Files.isDirectory(path)) {
      MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
