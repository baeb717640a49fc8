// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import com.google.auto.service.AutoService;
import com.google.common.base.Throwables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.output.OutputFolder;
import sandstore.lab.output.OutputKind;
import sandstore.lab.output.PathRedactor;
import sandstore.lessons.command.LessonSite;
import sandstore.lessons.engine.trial.LearnerScreen;
import sandstore.lessons.engine.trial.LessonTrial;
import sandstore.lessons.script.Lesson;
import sandstore.wire.NodeId;

/**
 * Records lessons, and writes the static site: {@code index.html}, {@code progress.html}, and one
 * page for each lesson.
 */
@AutoService(LessonSite.class)
public final class SiteFolder implements LessonSite {
  /** A busy machine can start an election that the lesson has not planned. */
  private static final int ATTEMPTS = 3;

  /** A task can name a node that the hash of a chunk has chosen. */
  private static final int ATTEMPTS_FOR_SAME_NODES = 30;

  private static final int USUAL_NODES = 3;
  private static final long END_SECONDS = 60;

  @Override
  public void write(
      LabSettings like,
      List<Lesson> lessons,
      int atOnce,
      OutputFolder folder,
      Consumer<LessonTrial.Result> each)
      throws IOException, InterruptedException {
    LessonTrial trial = new LessonTrial(like, USUAL_NODES * atOnce);
    OutputKind page = OutputKind.of("lesson site", like.home());
    SiteIndex index = new SiteIndex(lessons);
    // About half of the clusters only wait.
    ExecutorService players = Executors.newFixedThreadPool(2 * atOnce);
    try {
      List<Callable<Void>> jobs = new ArrayList<>();
      for (Lesson lesson : lessons) {
        jobs.add(() -> {
          Optional<SiteLesson.Recording> recording =
              record(trial, lesson, folder.paths(), each, players::isShutdown);
          if (recording.isPresent()) {
            add(lesson, recording.get(), index, folder, page);
          }
          return null;
        });
      }
      for (Future<Void> job : players.invokeAll(jobs)) {
        job.get();
      }
    } catch (ExecutionException e) {
      Throwables.throwIfInstanceOf(Objects.requireNonNull(e.getCause()), IOException.class);
      throw new IllegalStateException("a recording failed", e.getCause());
    } finally {
      players.shutdownNow();
      var unused = players.awaitTermination(END_SECONDS, TimeUnit.SECONDS);
    }
  }

  private Optional<SiteLesson.Recording> record(
      LessonTrial trial,
      Lesson lesson,
      PathRedactor paths,
      Consumer<LessonTrial.Result> each,
      BooleanSupplier stopped)
      throws Exception {
    Optional<RecordedCards> solutions =
        play(Optional.empty(), paths, screen -> trial.cards(lesson, screen), each, stopped);
    if (solutions.isEmpty()) {
      return Optional.empty();
    }
    Map<Lesson.Way, RecordedCards> wrongPaths = new LinkedHashMap<>();
    for (Lesson.Way way : lesson.ways()) {
      Optional<RecordedCards.Stop> task =
          solutions.get().stops().stream().filter(stop -> stop.part().equals(way.of())).findFirst();
      if (!way.right() && task.isPresent()) {
        play(task, paths, screen -> trial.cards(lesson, way, screen), each, stopped)
            .ifPresent(cards -> wrongPaths.put(way, cards));
      }
    }
    return Optional.of(new SiteLesson.Recording(solutions.get(), wrongPaths));
  }

  private Optional<RecordedCards> play(
      Optional<RecordedCards.Stop> fork,
      PathRedactor paths,
      Function<Function<Lab, LearnerScreen>, LessonTrial.Walk> walk,
      Consumer<LessonTrial.Result> each,
      BooleanSupplier stopped)
      throws Exception {
    for (int attempt = 1, failures = 0; ; attempt++) {
      // Earlier cards can replace the first leader. Then another one may lead to the same nodes.
      Optional<NodeId> leader =
          attempt % 2 == 0 ? Optional.empty() : fork.flatMap(task -> task.words().leader());
      List<RecordedCards> made = new ArrayList<>();
      LessonTrial.Result result;
      try {
        result =
            walk.apply(
                    lab -> {
                      made.add(new RecordedCards(lab, fork, leader, paths));
                      return made.get(0);
                    })
                .play()
                .call();
      } finally {
        made.forEach(RecordedCards::close);
      }
      if (stopped.getAsBoolean()) { // a line that Ctrl-C has ended looks like a failed attempt
        throw new InterruptedException();
      }
      failures += made.stream().anyMatch(RecordedCards::namesOtherNodes) ? 0 : 1;
      if (result.passed() || failures == ATTEMPTS || attempt == ATTEMPTS_FOR_SAME_NODES) {
        synchronized (this) {
          each.accept(result);
        }
        return result.passed() ? Optional.of(made.get(0)) : Optional.empty();
      }
    }
  }

  private synchronized void add(
      Lesson lesson,
      SiteLesson.Recording recording,
      SiteIndex index,
      OutputFolder folder,
      OutputKind kind)
      throws IOException {
    folder.file("progress.html", kind).write(out -> out.write(PageDocument.progress()));
    byte[] page = PageDocument.lesson(SiteLesson.data(lesson, recording, folder.paths()));
    folder.file(SiteIndex.fileOf(lesson), kind).write(out -> out.write(page));
    index.add(lesson, recording.solutions().frames.failover());
    byte[] map = PageDocument.map(PageJson.packed(index.data(), folder.paths()));
    folder.file("index.html", kind).write(out -> out.write(map));
  }
}
