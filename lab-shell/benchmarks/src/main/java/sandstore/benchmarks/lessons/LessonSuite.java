package sandstore.benchmarks.lessons;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import sandstore.benchmarks.figures.BenchmarkSuite;
import sandstore.benchmarks.figures.MeasuredFigure;
import sandstore.benchmarks.figures.TestBed;
import sandstore.lab.Lab;
import sandstore.lab.reply.Reply;

/** Measures how long a learner waits: for the next screen, a tick, a new cluster. */
@AutoService(BenchmarkSuite.class)
public final class LessonSuite extends BenchmarkSuite {
  private static final int SCREENS = 10;
  private static final int TIMEOUT_SECONDS = 30;
  private static final String PROSE =
      """
      A node that hears nothing from a leader for a while stands for election. It counts its own
      vote, asks the others, and leads if most of them agree. **A term** has one leader at most.

      | what | who |
      |---|---|
      | asks for votes | the candidate |
      | gives one a term | each voter |

      """;

  private static final String TASK =
      """
      ```try id=store
      Store something.
      check stored: seen('FileCommitted', event.path == '/x')
      ```

      ```hint for=store
      1. put --text x /x
      ```

      <details>

      ```solution for=store
      put --text x /x
      ```
      </details>
      """;

  public LessonSuite() {
    super("lesson", 65, Runs.BY_DEFAULT);
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    Path file = bed.settings().home().resolve("measured.md");
    try (Lab lab = bed.emptyLab()) {
      Files.writeString(file, text());
      return measure(bed, lab, file);
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private static String text() {
    StringBuilder text = new StringBuilder();
    text.append("---\nformat: 1\nid: measured\ntitle: Measured\ntopology: raft\nnodes: 3\n");
    text.append("concepts: [tick]\nsources: [none]\n---\n# Measured\n\n");
    for (int i = 0; i < SCREENS; i++) {
      text.append("## Screen ").append(i).append("\n\n").append(PROSE);
    }
    return text.append("## Task\n\n").append(TASK).toString();
  }

  private static List<MeasuredFigure> measure(TestBed bed, Lab lab, Path file)
      throws IOException, InterruptedException {
    BlockingQueue<Long> ticks = new ArrayBlockingQueue<>(1);
    List<Double> screens = new ArrayList<>();
    List<Double> resets = new ArrayList<>();
    List<Double> ages = new ArrayList<>();
    var subscription =
        lab.addReplyListener(reply -> {
          if (reply instanceof Reply.Result r && r.text().stream().anyMatch(LessonSuite::isTick)) {
            var first = ticks.offer(System.nanoTime());
          }
        });
    bed.progress().accept("screens");
    lab.runOrThrow("lesson start " + file + " --present");
    for (int i = 0; i < SCREENS; i++) {
      long typed = System.nanoTime();
      lab.runOrThrow("next");
      screens.add((System.nanoTime() - typed) / 1e6);
    }
    for (int i = 0; i < bed.times(); i++) {
      bed.progress().accept("a tick and a reset, " + (i + 1) + " of " + bed.times());
      ages.add(tickAge(lab, ticks));
      long typed = System.nanoTime();
      lab.runOrThrow("lesson reset");
      resets.add((System.nanoTime() - typed) / 1e9);
    }
    lab.runOrThrow("lesson quit");
    return List.of(
        new MeasuredFigure("next -> the next screen", screens, "ms", 100),
        new MeasuredFigure("event on a node -> its tick is shown", ages, "ms", 300),
        new MeasuredFigure("lesson reset, three nodes", resets, "s", 3));
  }

  private static boolean isTick(String line) {
    return line.contains("✔");
  }

  /** Milliseconds from the event on a node that meets the check to its tick. */
  private static double tickAge(Lab lab, BlockingQueue<Long> ticks)
      throws IOException, InterruptedException {
    BlockingQueue<Long> happened = new ArrayBlockingQueue<>(1);
    Long tick =
        TestBed.withListener(
            lab,
            (event, view) -> {
              if (event.event().hasFileCommitted()) {
                var first = happened.offer(event.event().getNanos());
              }
            },
            () -> {
              lab.runOrThrow("put --text x /x");
              return ticks.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            });
    Long event = happened.poll();
    if (tick == null || event == null) {
      throw new IOException("no tick came");
    }
    return (tick - event) / 1e6;
  }
}
