// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import sandstore.lab.CommandSource;
import sandstore.lab.Lab;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.LinePlayer;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.TypedLine;

/**
 * A lesson's own folder, in the home of its cluster. It holds the files that the lesson brings or
 * makes. The lines that a lesson types can reach no other local file, because others may have
 * written the lesson.
 */
final class LessonFolder {
  private final Lab lab;
  private final Lesson lesson;
  private final Path path;
  private final LessonClock clock;
  private final Set<String> samples = ConcurrentHashMap.newKeySet();

  /** The arguments of the commands {@code get} that the lesson types or suggests. */
  private final Set<String> downloads;

  LessonFolder(Lab lab, Lesson lesson) {
    this.lab = lab;
    this.lesson = lesson;
    this.path = LessonSession.folderIn(lab);
    this.clock = new LessonClock(lab, lesson);
    this.downloads =
        lesson
            .lines()
            .map(line -> line.filled(value -> Optional.of("x")))
            .flatMap(line -> line.statements().stream())
            .filter(statement -> statement.runs("get"))
            .flatMap(statement -> statement.values().stream())
            .collect(Collectors.toSet());
  }

  Lab lab() {
    return lab;
  }

  LessonClock clock() {
    return clock;
  }

  /** Plays the lines of the lesson; see {@link LessonClock}. */
  LinePlayer<TypedLine> player(Consumer<Reply> replies) {
    return line -> clock.run(line, new CommandSource(path, CommandSource.Access.CONFINED, replies));
  }

  /** See {@link SessionExtension#file}. Only a sample hides a file of the user. */
  Optional<Path> file(String name, boolean userHasIt) {
    boolean own =
        downloads.contains(name)
            || lesson.exhibits().stream().anyMatch(exhibit -> exhibit.name().equals(name));
    return samples.contains(name) || (own && !userHasIt)
        ? Optional.of(path.resolve(name))
        : Optional.empty();
  }

  /** See {@link SessionExtension#sampleFile}. */
  Path sampleFile(String name) {
    samples.add(name);
    return path.resolve(name);
  }

  /** Leaves only the files that the lesson brings. */
  void reset() throws IOException {
    samples.clear();
    LabHome.removeTree(path);
    Files.createDirectories(path);
    for (Lesson.Exhibit exhibit : lesson.exhibits()) {
      Files.writeString(path.resolve(exhibit.name()), exhibit.text());
    }
  }
}
