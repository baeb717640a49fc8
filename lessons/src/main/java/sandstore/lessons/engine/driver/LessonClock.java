// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.driver;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import sandstore.lab.CommandCatalog;
import sandstore.lab.CommandSource;
import sandstore.lab.Lab;
import sandstore.lab.Rights;
import sandstore.lab.event.Subscription;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.Statement;
import sandstore.lab.view.ClockView;
import sandstore.lessons.script.Guidance;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/**
 * A learner may stop or slow the clock in any lesson. The lesson's own lines and time limits expect
 * normal speed, so the lesson lets the clock run before it acts, and keeps it running while it
 * waits.
 *
 * <p>A lesson can also control the clock itself, and its lines then behave like those of a script.
 * From format 4 on, it does so from a {@code clock} line until the clock runs normally again. In
 * earlier formats, one such line counts for the whole lesson.
 */
final class LessonClock {
  private final Lab lab;
  private final Lesson lesson;
  private final boolean alwaysSubject;
  private volatile boolean controlled;

  /** Whether the last {@code clock} line of the lesson has let the clock run. */
  private volatile boolean meantToRun;

  LessonClock(Lab lab, Lesson lesson) {
    this.lab = lab;
    this.lesson = lesson;
    this.alwaysSubject = lesson.format() < 4 && lesson.lines().anyMatch(LessonClock::setsClock);
  }

  private static boolean setsClock(TypedLine line) {
    return line.runs("clock stop", "clock run", "clock next", "clock step", "clock until");
  }

  /** Whether the lesson controls the clock now. */
  boolean isSubject() {
    return alwaysSubject || controlled;
  }

  /** Runs a line of the lesson. */
  CommandResult run(TypedLine line, CommandSource source) {
    releaseIfNormal();
    if (setsClock(line)) {
      controlled = true;
      meantToRun = !line.runs("clock stop", "clock next", "clock step");
    } else if (line.statements().stream().allMatch(this::observes)) {
      return lab.runFrom(source, line.text());
    } else {
      resumeUnlessSubject();
    }
    Subscription guard = keepRunning();
    try (guard) {
      return lab.runFrom(isSubject() ? source : source.waitingForClock(), line.text());
    } finally {
      if (!lab.view().clock().reached().isEmpty()) {
        meantToRun = false; // the reader may step on from a breakpoint
      }
      releaseIfNormal();
    }
  }

  private boolean observes(Statement statement) {
    return !statement.runs("wait", "expect")
        && lab.spec(statement.name())
            .filter(command -> CommandCatalog.rights(command).effect() == Rights.Effect.OBSERVES)
            .isPresent();
  }

  /** A task that is solved with the clock leaves it as the next lines need it. */
  void beginTask(ScreenPart.Task task) {
    boolean usesClock =
        Stream.concat(
                task.guidance().steps().stream().map(Guidance.Step::line),
                lesson.solutionOf(task.id()).stream().flatMap(way -> way.lines().stream()))
            .anyMatch(LessonClock::setsClock);
    if (lesson.format() >= 4) {
      resumeUnlessSubject();
    }
    if (usesClock) {
      controlled = true;
      meantToRun = false;
    }
  }

  /**
   * Until the result is closed, takes back each stop that neither the lesson nor a breakpoint has
   * caused.
   */
  Subscription keepRunning() {
    if (isSubject() && !meantToRun) {
      return () -> {};
    }
    AtomicBoolean open = new AtomicBoolean(true);
    Subscription subscription =
        lab.listen((event, view) -> {
          if (event.event().hasClockChanged() && isInTheWay(view.clock()) && open.get()) {
            resumeUnlessSubject();
          }
        });
    if (!isSubject()) {
      resume(); // a stop may have come just before the subscription
    }
    return () -> {
      open.set(false);
      subscription.close();
    };
  }

  private boolean isInTheWay(ClockView clock) {
    return isSubject()
        ? meantToRun && clock.isStopped() && clock.reached().isEmpty()
        : !clock.isNormal();
  }

  /** Lets the clock run as the lesson expects. */
  void resumeUnlessSubject() {
    releaseIfNormal();
    ClockView clock = lab.view().clock();
    if (!isSubject()) {
      resume();
    } else if (isInTheWay(clock)) {
      change("clock run " + ClockView.rateText(clock.lastRate()), "lets the clock run again");
    }
  }

  /** Returns to normal speed without a breakpoint, and reports that if it is a change. */
  void resume() {
    controlled = false;
    if (isAltered()) {
      change("clock until off; clock run", "lets the clock run at normal speed");
    }
  }

  /** Stops a running clock, so that the learner can practise starting it. */
  void stop() {
    if (!lab.view().clock().isStopped()) {
      change("clock stop", "stops the clock");
    }
  }

  private void change(String line, String what) {
    if (lab.runToEnd(line, reply -> {}).status() == 0) {
      lab.broadcast(new Reply.Note("the " + lesson.kind() + " " + what));
    }
  }

  private void releaseIfNormal() {
    if (!isAltered()) {
      controlled = false;
    }
  }

  private boolean isAltered() {
    ClockView clock = lab.view().clock();
    return !clock.isNormal() || !clock.until().isEmpty();
  }
}
