// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import sandstore.lab.part.example.PartRule;
import sandstore.proto.PartAnswer;
import sandstore.proto.PartChanged;
import sandstore.proto.PartQuestion;
import sandstore.wire.part.ProgramException;
import sandstore.wire.transport.DaemonThreads;

/**
 * One version of a part. It answers one question after another, on its own thread, until it fails.
 * Thread-safe.
 */
final class RunningPart implements AutoCloseable {
  /**
   * A program that is slower than this on average would stop the store, although no answer is late.
   */
  private static final Duration USUAL_LIMIT = Duration.ofMillis(100);

  private static final Duration MAX_BACKLOG = Duration.ofSeconds(3);

  /**
   * The last question, as the program saw it.
   *
   * @param printed its standard error
   */
  record Exchange(String question, String answer, List<String> printed) {}

  private final PartSource source;
  private final Consumer<RunningPart> onFailure;
  private final Optional<PartProcess> process;
  private final Optional<PartRule> example;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(new DaemonThreads("part"));
  private final AtomicLong decisions = new AtomicLong();
  private final AtomicReference<@Nullable PartChanged> failure = new AtomicReference<>();
  private volatile Exchange last = new Exchange("", "", List.of());
  private volatile boolean closed;
  private long backlogNanos; // used only by the thread

  /** Starts the program. {@code onFailure} is called once at most, on any thread. */
  RunningPart(PartSource source, Consumer<RunningPart> onFailure) throws IOException {
    this.source = source;
    this.onFailure = onFailure;
    process = source.file().isPresent() ? Optional.of(new PartProcess(source)) : Optional.empty();
    example = PartExample.named(source.name()).map(PartExample::newRule);
  }

  /** Waits until the program has answered the sample question, or has failed. */
  void probe() throws InterruptedException {
    try {
      ask(PartContract.sample(source.kind())).get();
      decisions.set(0);
    } catch (ExecutionException e) {
      throw new IllegalStateException("a question never fails", e);
    }
  }

  /** The answer is empty if the built-in rule must decide. */
  CompletableFuture<Optional<PartAnswer>> ask(PartQuestion question) {
    try {
      return CompletableFuture.supplyAsync(() -> decide(question), thread);
    } catch (RejectedExecutionException ended) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
  }

  private Optional<PartAnswer> decide(PartQuestion question) {
    if (closed || failure().isPresent()) {
      return Optional.empty();
    }
    boolean isFirst = last.question().isEmpty();
    String line = PartContract.line(question);
    AtomicReference<String> output = new AtomicReference<>("");
    Function<String, PartAnswer> guard =
        text -> {
          output.set(text);
          return PartContract.answer(question, text, source.name());
        };
    long began = System.nanoTime();
    try {
      PartAnswer answer =
          process.isPresent()
              ? process.get().exchange(line, guard)
              : guard.apply(example.orElseThrow().answer(line));
      decisions.incrementAndGet();
      requireSpeed(isFirst ? 0 : System.nanoTime() - began);
      return Optional.of(answer);
    } catch (ProgramException e) {
      fail(String.valueOf(e.getMessage()), process.map(PartProcess::ownError).orElse(List.of()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      last =
          new Exchange(
              line,
              Objects.requireNonNull(output.get()),
              process.map(PartProcess::standardError).orElse(List.of()));
    }
    return Optional.empty();
  }

  private void requireSpeed(long nanos) {
    backlogNanos =
        Math.max(
            0,
            backlogNanos + Math.min(nanos, PartProcess.TIMEOUT.toNanos()) - USUAL_LIMIT.toNanos());
    if (backlogNanos > MAX_BACKLOG.toNanos()) {
      source.program().ifPresent(program -> program.launcher().reportSlowness());
      throw new ProgramException(
          "the program keeps taking more than " + USUAL_LIMIT.toMillis() + " ms for an answer",
          List.of());
    }
  }

  /** Ends the program, and reports why. */
  void fail(String problem, List<String> error) {
    if (!closed
        && failure.compareAndSet(
            null,
            change(PartChanged.State.FAILED).toBuilder()
                .setProblem(problem)
                .addAllError(error)
                .build())) {
      onFailure.accept(this);
      process.ifPresent(PartProcess::close);
    }
  }

  PartChanged change(PartChanged.State state) {
    return PartChanged.newBuilder()
        .setPart(source.kind().word())
        .setProgram(source.name())
        .setState(state)
        .build();
  }

  Optional<PartChanged> failure() {
    return Optional.ofNullable(failure.get());
  }

  PartSource source() {
    return source;
  }

  long decisions() {
    return decisions.get();
  }

  Exchange last() {
    return last;
  }

  /** Answers the questions that wait, and then ends the program. */
  void closeWhenIdle() {
    thread.execute(this::close);
  }

  @Override
  public void close() {
    closed = true;
    thread.shutdown();
    process.ifPresent(PartProcess::close);
  }
}
