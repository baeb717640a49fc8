package sandstore.lessons.work;

import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import sandstore.lab.process.LabHome;
import sandstore.lab.record.Recording;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lessons.script.Lesson;
import sandstore.wire.file.DurableFiles;

/**
 * The passes in a lab's home, as {@code lesson-work/elections/02/}. A lesson goes on even if its
 * pass cannot be saved.
 */
public record StoredPasses(Path folder) {
  private static final String FOLDER = "lesson-work";
  private static final String OPEN = ".open";

  public static StoredPasses in(Path home) {
    return new StoredPasses(home.resolve(FOLDER));
  }

  /**
   * Starts to record a pass; {@link #end} saves it. Empty if the folder cannot be written.
   *
   * @param screen from 0
   * @param firstAnswer returns the first answer to a question in an earlier run
   */
  public Optional<PassRecorder> begin(
      Lesson lesson,
      int screen,
      ClusterView begin,
      Function<String, Optional<String>> firstAnswer) {
    Path open = open(lesson, screen);
    try {
      LabHome.removeTree(open);
      Files.createDirectories(open);
    } catch (IOException e) {
      return Optional.empty();
    }
    List<String> head = ScreenPass.head(lesson.id(), lesson.playedEdition(), screen + 1);
    return Optional.of(new PassRecorder(open, head, begin, firstAnswer));
  }

  /**
   * Saves a pass if it is the first one, or completed more than the saved one.
   *
   * @param completed how many tasks were done and questions answered
   */
  public void end(Lesson lesson, int screen, PassRecorder recorder, int completed) {
    Path open = open(lesson, screen);
    Path kept = passFile(lesson, screen);
    try {
      if (recorder.close(completed) && isBetter(kept, lesson, completed)) {
        try (var files = Files.newDirectoryStream(open)) {
          for (Path file : files) {
            DurableFiles.force(file);
          }
        }
        LabHome.removeTree(kept);
        DurableFiles.rename(open, kept);
      } else {
        LabHome.removeTree(open);
      }
    } catch (IOException e) {
      // At most one of the two passes is lost; lesson submit lists what it packs.
    }
  }

  private static boolean isBetter(Path kept, Lesson lesson, int completed) {
    return read(kept)
        .filter(p -> lesson.accepts(p.edition()) && p.completed() >= completed)
        .isEmpty();
  }

  private Path open(Lesson lesson, int screen) {
    return folder.resolve(lesson.id()).resolve(number(screen) + OPEN);
  }

  private Path passFile(Lesson lesson, int screen) {
    return folder.resolve(lesson.id()).resolve(number(screen));
  }

  private static String number(int screen) {
    return String.format(Locale.ROOT, "%02d", screen + 1);
  }

  /** The cluster when the learner reached a question or task; empty if no saved pass has it. */
  public Optional<ClusterView> viewAt(Lesson lesson, int screen, String part) {
    return read(passFile(lesson, screen))
        .flatMap(pass ->
            Streams.stream(Iterables.filter(pass.marks(), LearnerAction.Reached.class))
                .filter(reached -> reached.part().equals(part))
                .findFirst()
                .map(pass::viewAt));
  }

  /** Ids of the lessons with a saved pass, sorted. */
  public List<String> lessons() {
    return list(folder).stream()
        .map(p -> String.valueOf(p.getFileName()))
        .filter(l -> !passFile(l).isEmpty())
        .toList();
  }

  /** The folders of a lesson's saved passes, in order. */
  public List<Path> passFile(String lesson) {
    return list(folder.resolve(lesson)).stream()
        .filter(p -> !p.toString().endsWith(OPEN) && Files.exists(p.resolve(ScreenPass.MARKS)))
        .toList();
  }

  private static List<Path> list(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(folder)) {
      return all.sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<ScreenPass> read(Path kept) {
    try {
      List<Recording> recordings = new ArrayList<>();
      for (int i = 1; Files.exists(kept.resolve(ScreenPass.recording(i))); i++) {
        recordings.add(Recording.read(kept.resolve(ScreenPass.recording(i))));
      }
      return Optional.of(
          ScreenPass.read(Files.readAllLines(kept.resolve(ScreenPass.MARKS)), recordings));
    } catch (IOException | UngradableException | UsageException e) {
      return Optional.empty();
    }
  }
}
