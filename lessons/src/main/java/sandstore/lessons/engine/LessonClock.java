// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import java.util.regex.Pattern;
import sandstore.lab.CommandCatalog;
import sandstore.lab.Lab;
import sandstore.lab.Rights;
import sandstore.lab.reply.Reply;
import sandstore.lab.view.ClockView;
import sandstore.lessons.script.Lesson;

/**
 * A learner may stop or slow the clock in any lesson. The lesson's own lines and time limits expect
 * normal speed, so the lesson lets the clock run before it acts. A lesson with a {@code clock} line
 * controls the clock itself, and its lines behave like those of a script.
 */
record LessonClock(Lab lab, Lesson lesson) {
  private static final Pattern COMMAND =
      Pattern.compile("(?m)(^|; *)clock (stop|run|next|until)\\b");

  /** Whether the lesson controls the clock itself. */
  boolean isSubject() {
    return COMMAND.matcher(lesson.source()).find();
  }

  /** Lets the clock run, unless the line only observes. */
  void resumeFor(String line) {
    if (isAltered()
        && (line.contains(";")
            || lab.spec(line.split(" ", 2)[0])
                .filter(
                    command -> CommandCatalog.rights(command).effect() == Rights.Effect.OBSERVES)
                .isEmpty())) {
      resume();
    }
  }

  void resumeUnlessSubject() {
    if (!isSubject()) {
      resume();
    }
  }

  /** Returns to normal speed without a breakpoint, and reports that if it is a change. */
  void resume() {
    if (isAltered() && lab.runToEnd("clock until off; clock run", reply -> {}).status() == 0) {
      lab.broadcast(new Reply.Note("the " + lesson.kind() + " lets the clock run at normal speed"));
    }
  }

  private boolean isAltered() {
    ClockView clock = lab.view().clock();
    return !clock.isNormal() || !clock.until().isEmpty();
  }
}
