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
import sandstore.lab.process.OwnFiles;
import sandstore.lab.record.Recording;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lessons.script.Lesson;
import sandstore.wire.file.HomeFile;

/**
 * The passes in a lab's home, as {@code lesson-work/elections/02/}. A lesson goes on even if its
 * pass cannot be saved.
 */
public record StoredPasses(Path home) {
  private static final HomeFile FOLDER = new HomeFile("lesson-work");

  public static StoredPasses in(Path home) {
    return new StoredPasses(home);
  }

  /**
   * Starts to record a pass; {@link #end} saves it. Empty if the folder cannot be written.
   *
   * @param screen from 0
   * @param firstAnswer returns the first answer to a question in the progress of the course. It
   *     does not count in an assignment, because it may be from before its start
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
    WorkHistory history = new WorkHistory(home, "lesson " + lesson.id());
    return Optional.of(
        new PassRecorder(
            open,
            head,
            lesson.screens().get(screen),
            begin,
            history,
            history.student().isKnown() ? _ -> Optional.empty() : firstAnswer));
  }

  /**
   * Saves a pass if it is the first one that counts for its student, or completed more than the
   * saved one. If both completed the same, the one that tested more predictions stays.
   *
   * @param completed how many tasks were done and questions answered
   */
  public void end(Lesson lesson, int screen, PassRecorder recorder, int completed) {
    Path open = open(lesson, screen);
    Path kept = passFile(lesson, screen);
    try {
      if (recorder.close(completed) && isBetter(kept, lesson, recorder, completed)) {
        new OwnFiles(home).writeFolder(pass(lesson.id(), number(screen)), open);
      } else {
        LabHome.removeTree(open);
      }
    } catch (IOException e) {
      // At most one of the two passes is lost; lesson submit lists what it packs.
    }
  }

  private static boolean isBetter(Path kept, Lesson lesson, PassRecorder now, int completed) {
    Student student = now.history().student();
    return read(kept)
        .filter(saved -> saved.student().equals(student) && lesson.accepts(saved.edition()))
        .filter(saved -> student.hasVariant(lesson, lesson.seedOf(saved.edition()).orElseThrow()))
        .map(saved ->
            student.hasVariant(lesson, lesson.seed())
                && (completed == saved.completed()
                    ? saved.help().isPresent() && now.tested() > saved.tested()
                    : completed > saved.completed()))
        .orElse(true);
  }

  private Path open(Lesson lesson, int screen) {
    return LabHome.privateFile(home, "open-passes").resolve(lesson.id() + "-" + number(screen));
  }

  private static HomeFile pass(String lesson, String number) {
    return new HomeFile(FOLDER.name() + "/" + lesson + "/" + number);
  }

  private Path passFile(Lesson lesson, int screen) {
    return pass(lesson.id(), number(screen)).in(home);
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

  /** Whether this student has a saved pass through a screen, which is numbered from 0. */
  public boolean hasPass(Lesson lesson, int screen, Student student) {
    return read(passFile(lesson, screen))
        .filter(pass -> pass.student().equals(student) && lesson.accepts(pass.edition()))
        .isPresent();
  }

  /** Ids of the lessons with a saved pass, sorted. */
  public List<String> lessons() {
    return names(FOLDER).filter(lesson -> !passFile(lesson).isEmpty()).toList();
  }

  /** The folders of a lesson's saved passes, in order. */
  public List<Path> passFile(String lesson) {
    return names(new HomeFile(FOLDER.name() + "/" + lesson))
        .filter(name -> name.matches("[0-9]+"))
        .map(number -> pass(lesson, number).in(home))
        .filter(pass -> Files.exists(pass.resolve(ScreenPass.recording(1))))
        .toList();
  }

  /** The sorted names in a folder, from both of its places. */
  private Stream<String> names(HomeFile folder) {
    return Stream.of(folder.usual(home), folder.aside(home))
        .flatMap(place -> list(place).stream())
        .map(entry -> String.valueOf(entry.getFileName()))
        .distinct()
        .sorted();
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

  /** Reads a folder of {@link #passFile}; empty if it is damaged. */
  public static Optional<ScreenPass> read(Path kept) {
    try {
      List<Recording> recordings = new ArrayList<>();
      for (int i = 1; Files.exists(kept.resolve(ScreenPass.recording(i))); i++) {
        recordings.add(Recording.read(kept.resolve(ScreenPass.recording(i))));
      }
      Path marks = kept.resolve(ScreenPass.MARKS);
      return Optional.of(
          ScreenPass.read(recordings, Files.exists(marks) ? Files.readAllLines(marks) : List.of()));
    } catch (IOException | UngradableException | UsageException e) {
      return Optional.empty();
    }
  }
}
