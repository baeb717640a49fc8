package sandstore.lessons.script;

import com.google.common.collect.Streams;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.lab.card.CardPicture;
import sandstore.lab.syntax.UsageException;

/**
 * A lesson.
 *
 * @param file where it was read from, for messages
 * @param format 1; 2, in which braces in the prose hold values of the run; 3, with {@link
 *     Guidance}; 4, in which the author sets each {@link CardSpan}; 5, in which commands take
 *     values, and steps stand for hints and solutions; or 6, with images, numbers and sentences
 * @param id never changes; progress is saved under it
 * @param minutes for a newcomer
 * @param prerequisites ids of lessons that come first
 * @param concepts the terms that it introduces
 * @param sources where to read more
 * @param hints for each task
 * @param ways solutions and wrong paths, for authors and tests
 * @param exhibits files that commands can read
 * @param images those that its texts show; the edition does not depend on their bytes
 * @param edition SHA-256, in hexadecimal, of the learners' text. Lessons with the same questions
 *     have the same edition, with or without solutions.
 * @param replaces earlier editions with the same screens, tasks and answers
 * @param source the text of the file
 * @param puzzle present if it is a puzzle
 * @param slips places where the file may not mean what the lab reads; its format allows them
 */
public record Lesson(
    String file,
    int format,
    String id,
    String title,
    LessonSetup setup,
    int minutes,
    List<String> prerequisites,
    List<String> concepts,
    List<String> sources,
    List<Screen> screens,
    List<Hints> hints,
    List<Way> ways,
    List<Exhibit> exhibits,
    List<LessonImage> images,
    String edition,
    List<String> replaces,
    String source,
    Optional<Puzzle> puzzle,
    List<LintError> slips) {
  /**
   * One idea, on one screen.
   *
   * @param values expressions in its texts
   * @param focus the part of the picture that matters
   * @param cards they cover all parts, in order
   */
  public record Screen(
      String title,
      int line,
      List<ScreenPart> parts,
      Set<String> values,
      Optional<CardPicture.Part> focus,
      List<CardSpan> cards) {
    /** The card on which the part of this index stands. */
    public CardSpan cardOf(int part) {
      return cards.stream().filter(card -> part < card.end()).findFirst().orElseThrow();
    }

    Screen with(List<ScreenPart> others) {
      return new Screen(title, line, others, values, focus, cards);
    }

    /** Whether it has the final task, which names no command. */
    public boolean unaided() {
      return parts(ScreenPart.Task.class).anyMatch(task -> task.guidance().unaided());
    }

    /** The parts of one type, in order. */
    public <T extends ScreenPart> Stream<T> parts(Class<T> kind) {
      return parts.stream().filter(kind::isInstance).map(kind::cast);
    }
  }

  /** Hints for a task, from a small one to the command itself. */
  public record Hints(String of, List<String> steps, int line) {}

  /** A small text file that the lesson brings; {@code name} has no folders. */
  public record Exhibit(String name, String text, int line) {}

  /**
   * Lines for a task: a solution or a wrong path.
   *
   * @param of the id of the task
   * @param fails the checks that it does not meet; empty for a solution
   */
  public record Way(String of, List<String> fails, List<TypedLine> lines, int line) {
    public boolean right() {
      return fails.isEmpty();
    }
  }

  /** Whether work on that edition counts for this lesson. */
  public boolean accepts(String otherEdition) {
    return seedOf(otherEdition).isPresent();
  }

  /** The seed of work that was saved under this edition; empty if the edition is unknown. */
  public OptionalInt seedOf(String saved) {
    return IntStream.rangeClosed(0, isPuzzle() ? Puzzle.MAX_SEED : 0)
        .filter(seed ->
            Stream.concat(Stream.of(edition), replaces.stream())
                .anyMatch(known -> Puzzle.edition(known, seed).equals(saved)))
        .findFirst();
  }

  /** The edition under which work is saved. It includes a puzzle's seed. */
  public String playedEdition() {
    return Puzzle.edition(edition, seed());
  }

  public boolean isPuzzle() {
    return puzzle.isPresent();
  }

  /** The command that plays it: {@code lesson} or {@code puzzle}. */
  public String kind() {
    return isPuzzle() ? "puzzle" : "lesson";
  }

  /** 0 unless it is a variant of a puzzle. */
  public int seed() {
    return puzzle.map(Puzzle::seed).orElse(0);
  }

  /**
   * Returns a puzzle's variant, or this lesson.
   *
   * @throws UsageException if the shuffled words make the text wrong
   */
  public Lesson withSeed(int seed) {
    try {
      return isPuzzle() ? LessonReader.read(file, source, this::imageBytes, seed) : this;
    } catch (LessonException e) {
      throw new UsageException(
          "with seed " + seed + ": " + e.mistakes().get(0),
          "shuffle only words that can stand for each other");
    }
  }

  public Optional<LessonImage> image(String name) {
    return images.stream().filter(image -> image.name().equals(name)).findFirst();
  }

  private byte[] imageBytes(String name) throws NoSuchFileException {
    return image(name).orElseThrow(() -> new NoSuchFileException(name)).bytes().toByteArray();
  }

  /** The number of screens before that of the unaided task. */
  public int guidedScreens() {
    return (int) screens.stream().filter(screen -> !screen.unaided()).count();
  }

  /** Whether braces in the prose hold values of the run. */
  public boolean takesValues() {
    return format > 1;
  }

  /** Whether the lesson chooses its leader, so that its texts may name it. */
  public boolean choosesLeader(int screen) {
    int first = screens.get(screen).unaided() ? screen : 0;
    return screens.subList(first, screen + 1).stream()
        .flatMap(s -> s.parts(ScreenPart.Typing.class))
        .flatMap(typing -> typing.lines().stream())
        .anyMatch(line -> line.beginsWith("transfer"));
  }

  Lesson with(List<Screen> otherScreens, List<Hints> otherHints) {
    return new Lesson(
        file,
        format,
        id,
        title,
        setup,
        minutes,
        prerequisites,
        concepts,
        sources,
        otherScreens,
        otherHints,
        ways,
        exhibits,
        images,
        edition,
        replaces,
        source,
        puzzle,
        slips);
  }

  /** The name of a concept in code blocks: {@code split-vote}. */
  public static String slug(String concept) {
    return concept.strip().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
  }

  public Optional<Hints> hintsFor(String task) {
    return hints.stream().filter(h -> h.of().equals(task)).findFirst();
  }

  /**
   * The hints for a task, in order; empty if it has none. From format 5 on, the commands of a
   * guided task follow the written hints, unless one of those names a command.
   */
  public List<String> hintSteps(String task) {
    List<String> written = hintsFor(task).map(Hints::steps).orElse(List.of());
    List<String> commands =
        fixedSteps(task, guided -> !guided.guidance().unaided()).stream()
            .filter(line -> line.expressions().findAny().isEmpty())
            .map(TypedLine::text)
            .toList();
    return commands.stream().anyMatch(command -> written.toString().contains(command))
        ? written
        : Stream.concat(written.stream(), commands.stream()).toList();
  }

  /** The written solution of a task; from format 5 on, otherwise its steps. */
  public Optional<Way> solutionOf(String task) {
    return ways.stream()
        .filter(way -> way.right() && way.of().equals(task))
        .findFirst()
        .or(() ->
            Optional.of(fixedSteps(task, any -> hasSolutions()))
                .filter(lines -> !lines.isEmpty())
                .map(lines -> new Way(task, List.of(), lines, lines.get(0).line())));
  }

  /**
   * False for a copy from {@code lesson pack}, whose steps may need waits that only a solution has.
   */
  public boolean hasSolutions() {
    return format >= 5 ? !LearnersText.isPacked(source) : !ways.isEmpty();
  }

  /** The steps of a task in the order of its checks; none if one of them has a condition. */
  private List<TypedLine> fixedSteps(String id, Predicate<ScreenPart.Task> applies) {
    return tasks()
        .filter(task -> format >= 5 && task.id().equals(id) && applies.test(task))
        .filter(task -> task.guidance().steps().stream().allMatch(step -> step.when().isEmpty()))
        .flatMap(task ->
            task.checks().stream()
                .flatMap(check ->
                    task.guidance().steps().stream()
                        .filter(step -> step.check().equals(check.name()))))
        .map(Guidance.Step::line)
        .toList();
  }

  /** All commands that it types or suggests, and those of its solutions and wrong paths. */
  public Stream<TypedLine> lines() {
    return Streams.concat(
        puzzle.stream().flatMap(p -> p.setup().stream()),
        parts(ScreenPart.Typing.class).flatMap(block -> block.lines().stream()),
        tasks().flatMap(task -> task.guidance().steps().stream()).map(Guidance.Step::line),
        ways.stream().flatMap(way -> way.lines().stream()));
  }

  /** All tasks, in order. */
  public Stream<ScreenPart.Task> tasks() {
    return parts(ScreenPart.Task.class);
  }

  public Stream<ScreenPart.Question> questions() {
    return parts(ScreenPart.Question.class);
  }

  public Optional<ScreenPart.Question> question(String questionId) {
    return questions().filter(q -> q.id().equals(questionId)).findFirst();
  }

  <T extends ScreenPart> Stream<T> parts(Class<T> kind) {
    return screens.stream().flatMap(screen -> screen.parts(kind));
  }
}
