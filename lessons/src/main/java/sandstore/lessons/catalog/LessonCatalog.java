package sandstore.lessons.catalog;

import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.SpellingSuggestion;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TextFile;
import sandstore.lessons.script.ImageFolder;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonException;
import sandstore.lessons.script.LessonReader;

/**
 * Lessons in the order of their file names: those of the lab, or those of a folder or zip file.
 *
 * @param leftOut a sentence for each file that looks like a lesson, but is not one of them
 */
public record LessonCatalog(List<Lesson> all, List<String> leftOut) {
  private static final int MOST_BYTES = 1 << 20;
  private static final int MOST_IMAGE_BYTES = 64 << 20;

  /** Read once: the prompt asks for the next lesson at each key. */
  private static final Supplier<LessonCatalog> OWN = Suppliers.memoize(() -> readOwn("."));

  private static final Supplier<LessonCatalog> PUZZLES =
      Suppliers.memoize(() -> readOwn("puzzles"));

  /** The lessons of the lab. */
  public static LessonCatalog own() {
    return OWN.get();
  }

  /** The lab's own puzzles. */
  public static LessonCatalog puzzles() {
    return PUZZLES.get();
  }

  /** The lab's own lessons and puzzles. One submission can hold both. */
  public static List<Lesson> graded() {
    return Stream.concat(lessons().stream(), puzzles().all().stream()).toList();
  }

  /** {@code puzzle} if all are puzzles, otherwise {@code lesson}. */
  public String kind() {
    return all.stream().allMatch(Lesson::isPuzzle) ? "puzzle" : "lesson";
  }

  private static LessonCatalog readOwn(String folder) {
    try {
      return of(LessonFiles.own(folder));
    } catch (IOException | LessonException e) {
      throw new IllegalStateException("the lessons that come with the lab", e);
    }
  }

  /**
   * The lessons in a folder or zip file.
   *
   * @param named as the user typed it, for messages
   * @param notes gets a sentence for each file that is left out
   * @throws UsageException if there are none
   * @throws LessonException if a file is not a valid lesson
   */
  public static LessonCatalog at(Path source, String named, Consumer<String> notes)
      throws IOException, LessonException {
    LessonCatalog catalog = of(LessonFiles.at(source, named));
    catalog.leftOut.forEach(notes);
    return catalog;
  }

  /** A file without a number in its name may be a draft, so its errors do not stop the others. */
  private static LessonCatalog of(Map<String, LessonFiles.Source> files) throws LessonException {
    Map<String, Lesson> byId = new HashMap<>();
    List<String> leftOut = new ArrayList<>();
    for (boolean numbered : List.of(true, false)) {
      for (var file :
          Maps.filterKeys(files, name -> LessonFiles.isNumbered(name) == numbered).entrySet()) {
        try {
          Lesson lesson =
              LessonReader.read(file.getKey(), file.getValue().text(), file.getValue().images());
          requireRoomForImages(byId.values(), lesson);
          if (byId.putIfAbsent(lesson.id(), lesson) != null) {
            throw new UsageException(
                file.getKey() + ": another lesson here has the id " + lesson.id(),
                "give each lesson an id of its own");
          }
        } catch (LessonException | UsageException e) {
          if (numbered) {
            throw e;
          }
          leftOut.add(
              "left out: "
                  + Style.sanitize(
                      e instanceof LessonException wrong
                          ? wrong.mistakes().get(0).toString()
                          : String.valueOf(e.getMessage())));
        }
      }
    }
    return new LessonCatalog(
        byId.values().stream().sorted(Comparator.comparing(Lesson::file)).toList(),
        List.copyOf(leftOut));
  }

  private static void requireRoomForImages(Collection<Lesson> earlier, Lesson lesson) {
    long bytes =
        Stream.concat(earlier.stream(), Stream.of(lesson))
            .flatMap(one -> one.images().stream())
            .mapToLong(image -> image.bytes().size())
            .sum();
    if (bytes > MOST_IMAGE_BYTES) {
      throw new UsageException(
          lesson.file()
              + ": the images of all lessons have at most "
              + (MOST_IMAGE_BYTES >> 20)
              + " MiB",
          "scale them down, or divide the course");
    }
  }

  /** The lessons of the lab. */
  public static List<Lesson> lessons() {
    return own().all();
  }

  /** The ids of the lab's lessons. */
  public static Set<String> ids() {
    return own().lessonIds();
  }

  public Set<String> lessonIds() {
    return all.stream().map(Lesson::id).collect(Collectors.toSet());
  }

  /** Whether the word is a file name, and not a lesson's id. */
  public static boolean isFile(String word) {
    return word.toLowerCase(Locale.ROOT).endsWith(".md");
  }

  /**
   * Finds a lesson by its id, or reads it from a file.
   *
   * @param file the word as a path
   * @throws UsageException if there is no such lesson
   * @throws LessonException if the file is not a valid lesson
   */
  public Lesson find(String word, Path file) throws IOException, LessonException {
    if (isFile(word)) {
      return read(word, file);
    }
    Optional<Lesson> found = all.stream().filter(l -> l.id().equals(word)).findFirst();
    List<String> ids = all.stream().map(Lesson::id).toList();
    List<String> near = SpellingSuggestion.to(word, ids);
    String known =
        near.isEmpty()
            ? kind() + "s are " + String.join(", ", ids)
            : "did you mean " + String.join(", ", near) + "?";
    return found.orElseThrow(
        () -> new UsageException("there is no " + kind() + " " + Style.sanitize(word), known));
  }

  private static Lesson read(String word, Path file) throws IOException, LessonException {
    if (Files.isDirectory(file)) {
      throw new UsageException(
          Style.sanitize(word) + " is a folder", "name a lesson's file: NN-name.md");
    }
    return LessonReader.read(
        Style.sanitize(word),
        TextFile.read(file, MOST_BYTES).text(),
        ImageFolder.at(file.toAbsolutePath().resolveSibling(".")));
  }
}
