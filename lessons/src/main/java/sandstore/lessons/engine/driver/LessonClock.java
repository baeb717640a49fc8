// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.driver;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.lab.CommandCatalog;
import sandstore.lab.CommandSource;
import sandstore.lab.Lab;
import sandstore.lab.Rights;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.view.ClockView;
import sandstore.lessons.script.Guidance;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;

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
  private static final Pattern COMMAND =
      Pattern.compile("(?m)(^|; *)(repeat \\d+ )?clock (stop|run|next|until)\\b");
  private static final Pattern STOP = Pattern.compile("\\bclock (stop|next)\\b");
  private final Lab lab;
  private final Lesson lesson;
  private final boolean alwaysSubject;
  private volatile boolean controlled;

  /** Whether the last {@code clock} line of the lesson has let the clock run. */
  private volatile boolean meantToRun;

  /** Ends {@link #keepRunning}. */
  interface Guard extends AutoCloseable {
    @Override
    void close();
  }

  LessonClock(Lab lab, Lesson lesson) {
    this.lab = lab;
    this.lesson = lesson;
    this.alwaysSubject = lesson.format() < 4 && COMMAND.matcher(lesson.source()).find();
  }

  /** Whether the lesson controls the clock now. */
  boolean isSubject() {
    return alwaysSubject || controlled;
  }

  /** Runs a line of the lesson. */
  CommandResult run(String line, CommandSource source) {
    boolean setsClock = COMMAND.matcher(line).find();
    releaseIfNormal();
    if (setsClock) {
      controlled = true;
      meantToRun = !STOP.matcher(line).find();
    } else if (observes(line) && !line.matches("(wait|expect) .*")) {
      return lab.runFrom(source, line);
    } else {
      resumeUnlessSubject();
    }
    Guard guard = keepRunning();
    try (guard) {
      return lab.runFrom(isSubject() ? source : source.waitingForClock(), line);
    } finally {
      if (!lab.view().clock().reached().isEmpty()) {
        meantToRun = false; // the reader may step on from a breakpoint
      }
      releaseIfNormal();
    }
  }

  private boolean observes(String line) {
    return !line.contains(";")
        && lab.spec(line.split(" ", 2)[0])
            .filter(command -> CommandCatalog.rights(command).effect() == Rights.Effect.OBSERVES)
            .isPresent();
  }

  /** A task that is solved with the clock leaves it as the next lines need it. */
  void beginTask(ScreenPart.Task task) {
    boolean usesClock =
        Stream.concat(
                task.guidance().steps().stream().map(Guidance.Step::line),
                lesson.solutionOf(task.id()).stream().flatMap(way -> way.lines().stream()))
            .anyMatch(line -> COMMAND.matcher(line.text()).find());
    if (lesson.format() >= 4) {
      resumeUnlessSubject();
    }
    if (usesClock) {
      controlled = true;
      meantToRun = false;
    }
  }

  /**
   * Until the guard is closed, takes back each stop that neither the lesson nor a breakpoint has
   * caused.
   */
  Guard keepRunning() {
    if (isSubject() && !meantToRun) {
      return () -> {};
    }
    AtomicBoolean open = new AtomicBoolean(true);
    AutoCloseable subscription =
        lab.listen(
            (event, view) -> {
              if (event.event().hasClockChanged() && isInTheWay(view.clock()) && open.get()) {
                resumeUnlessSubject();
              }
            });
    if (!isSubject()) {
      resume(); // a stop may have come just before the subscription
    }
    return () -> {
      open.set(false);
      try {
        subscription.close();
      } catch (Exception e) {
        throw new IllegalStateException("failed to close a subscription", e);
      }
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
      change("clock run " + ClockView.rateText(clock.lastRate()), "again");
    }
  }

  /** Returns to normal speed without a breakpoint, and reports that if it is a change. */
  void resume() {
    controlled = false;
    if (isAltered()) {
      change("clock until off; clock run", "at normal speed");
    }
  }

  private void change(String line, String how) {
    if (lab.runToEnd(line, reply -> {}).status() == 0) {
      lab.broadcast(new Reply.Note("the " + lesson.kind() + " lets the clock run " + how));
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
