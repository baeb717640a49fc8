// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import java.util.Comparator;
import sandstore.lessons.script.Lesson;

/** A place in a lesson: a screen, a part of it, and a line of that part. All count from 0. */
record LessonPlace(int screen, int part, int line) {
  /** Before the hidden lines that prepare a puzzle. */
  static final LessonPlace PUZZLE_SETUP = new LessonPlace(0, -1, 0);

  static final Comparator<LessonPlace> ORDER =
      Comparator.comparingInt(LessonPlace::screen)
          .thenComparingInt(LessonPlace::part)
          .thenComparingInt(LessonPlace::line);

  /** Where the cluster of this screen is new. */
  static LessonPlace clusterStart(Lesson lesson, int screen) {
    return lesson.isPuzzle()
        ? PUZZLE_SETUP
        : new LessonPlace(lesson.screens().get(screen).unaided() ? screen : 0, 0, 0);
  }
}
