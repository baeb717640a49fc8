package sandstore.lessons.engine;

import java.util.Optional;
import sandstore.lab.card.Card;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;

/**
 * Where the learner is in a lesson. Only one thread changes it. Other threads may read single
 * values; for more than one, they take a {@link #copy}.
 */
final class LessonPosition {
  private final Lesson lesson;
  private volatile int screen;

  /** The part that the learner has reached; the number of parts at the end of the screen. */
  private volatile int part;

  /** The next line of the part that the lesson types. */
  private int line;

  /** How many screens back the learner reads. */
  private volatile int back;

  private volatile boolean over;

  private volatile boolean stopped;
  private volatile boolean preparing;
  private volatile boolean playing;
  private volatile boolean paused;
  private int moves;

  LessonPosition(Lesson lesson, int screen) {
    this.lesson = lesson;
    this.screen = screen < lesson.screens().size() ? screen : 0;
  }

  /** The position at this moment. Its part belongs to its screen. */
  synchronized LessonPosition copy() {
    LessonPosition copy = new LessonPosition(lesson, screen);
    copy.part = part;
    copy.back = back;
    copy.over = over;
    copy.stopped = stopped;
    copy.preparing = preparing;
    copy.playing = playing;
    copy.paused = paused;
    copy.moves = moves;
    return copy;
  }

  Lesson lesson() {
    return lesson;
  }

  /** From 0. */
  int screen() {
    return screen;
  }

  int part() {
    return part;
  }

  int line() {
    return line;
  }

  void nextLine() {
    line++;
  }

  Lesson.Screen now() {
    return lesson.screens().get(screen);
  }

  /** True when the lesson is done. The learner may go on to use its cluster. */
  boolean over() {
    return over;
  }

  boolean atTheEndOfTheScreen() {
    return part >= now().parts().size();
  }

  boolean beforeTheUnaidedScreen() {
    return !onTheLastScreen() && lesson.screens().get(screen + 1).unaided();
  }

  boolean onTheLastScreen() {
    return screen + 1 == lesson.screens().size();
  }

  /** The part that the learner has reached, if it is of that type. */
  <T extends ScreenPart> Optional<T> current(Class<T> kind) {
    int at = part;
    return over || paused || at >= now().parts().size()
        ? Optional.empty()
        : Optional.of(now().parts().get(at)).filter(kind::isInstance).map(kind::cast);
  }

  /** Moves to the beginning of a screen. */
  synchronized void begin(int which) {
    part = 0;
    line = 0;
    screen = which;
    over = false;
    stopped = false;
    paused = false;
    back = 0;
  }

  /** Marks that the lab stopped the idle cluster in the middle of this screen. */
  void stop() {
    stopped = true;
  }

  /** Whether the screen must begin again: its faults and jobs ended with the cluster. */
  boolean stopped() {
    return stopped;
  }

  synchronized void nextPart() {
    part++;
    line = 0;
  }

  synchronized void finish() {
    over = true;
  }

  /** How many screens back the learner reads; 0 = the present screen. */
  int back() {
    return back;
  }

  void turnPages(int by) {
    back = Math.max(0, back + by);
  }

  void returnToPresent() {
    back = 0;
  }

  /** {@code elections 2/4}, with {@code ?} if a question is open. */
  String words(boolean asked) {
    String mark = over ? "done" : lesson.number(screen);
    return lesson.id() + " " + mark + (preparing ? Card.PREPARING : asked ? " ?" : "");
  }

  /** Marks the time in which the lesson brings its cluster to this position. */
  void setPreparing(boolean now) {
    preparing = now;
  }

  /** The time in which a command moves the lesson. */
  interface Move extends AutoCloseable {
    @Override
    void close();
  }

  /** The position is busy until the result is closed. */
  synchronized Move move() {
    moves++;
    playing = true;
    return () -> playing = false;
  }

  /** How many moves have begun. */
  synchronized int moves() {
    return moves;
  }

  boolean isBusy() {
    return playing || preparing;
  }

  void setPaused(boolean now) {
    paused = now;
  }

  /**
   * Whether the lesson waits for the reader before it plays {@link #part}. No part is current then.
   */
  boolean paused() {
    return paused;
  }

  /** Moves to the beginning of a part of the present screen. */
  synchronized void beginPart(int which) {
    begin(screen);
    part = which;
  }

  LessonPlace place() {
    return new LessonPlace(screen, part, line);
  }
}
