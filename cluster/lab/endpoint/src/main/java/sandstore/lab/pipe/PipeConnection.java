// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.pipe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Concurrent calls in both directions over two streams. Thread-safe.
 *
 * <p>A message is one line: a prefix, a method or the kind of a result, the number of the call, and
 * texts in Base64. Other lines, such as warnings of a JVM, are ignored.
 */
public final class PipeConnection {
  private static final String PREFIX = "sandstore";
  private static final String RESULT = "result";
  private static final String FAILURE = "failure";

  /** Answers the calls of the other side, each on a thread of its own. */
  public interface Handler {
    /** The message of an exception becomes the message of the caller's failure. */
    List<String> answer(PipeMethod method, String argument) throws IOException;
  }

  private final BufferedReader in;
  private final PrintStream out;
  private final AtomicLong lastCall = new AtomicLong();
  private final Map<String, CompletableFuture<List<String>>> open = new ConcurrentHashMap<>();
  private volatile boolean ended;

  /** Reads nothing before {@link #serve}. */
  public PipeConnection(InputStream in, OutputStream out) {
    this.in = new BufferedReader(new InputStreamReader(in, UTF_8));
    this.out = new PrintStream(out, true, UTF_8);
  }

  /**
   * The result fails with {@link EOFException} if the other side has ended, or with an {@link
   * IOException} if it reports a failure.
   */
  public CompletableFuture<List<String>> call(PipeMethod method, String argument) {
    String number = Long.toString(lastCall.incrementAndGet());
    CompletableFuture<List<String>> result = new CompletableFuture<>();
    open.put(number, result);
    send(method.name(), number, List.of(argument));
    if (ended) {
      failOpenCalls();
    }
    return result;
  }

  /** Reads messages on this thread, until the other side ends. */
  public void serve(Handler handler) {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        List<String> words = List.of(line.split(" ", -1));
        if (words.size() >= 3 && words.get(0).equals(PREFIX)) {
          receive(words, handler, threads);
        }
      }
    } catch (IOException closed) {
      // It means the same as the end of the stream.
    } finally {
      ended = true;
      failOpenCalls();
      threads.shutdownNow();
    }
  }

  private void receive(List<String> words, Handler handler, Executor threads) {
    String kind = words.get(1);
    String number = words.get(2);
    List<String> texts =
        words.stream()
            .skip(3)
            .map(word -> new String(Base64.getDecoder().decode(word), UTF_8))
            .toList();
    switch (kind) {
      case RESULT -> Objects.requireNonNull(open.remove(number)).complete(texts);
      case FAILURE ->
          Objects.requireNonNull(open.remove(number))
              .completeExceptionally(new IOException(texts.get(0)));
      default ->
          threads.execute(() -> answer(handler, PipeMethod.valueOf(kind), number, texts.get(0)));
    }
  }

  private void answer(Handler handler, PipeMethod method, String number, String argument) {
    try {
      send(RESULT, number, handler.answer(method, argument));
    } catch (IOException | RuntimeException | Error e) { // otherwise the caller would wait for ever
      send(FAILURE, number, List.of(Objects.requireNonNullElse(e.getMessage(), e.toString())));
    }
  }

  private void send(String kind, String number, List<String> texts) {
    StringBuilder line = new StringBuilder(String.join(" ", PREFIX, kind, number));
    texts.forEach(
        text -> line.append(' ').append(Base64.getEncoder().encodeToString(text.getBytes(UTF_8))));
    out.println(line);
  }

  private void failOpenCalls() {
    open.values()
        .forEach(
            call -> call.completeExceptionally(new EOFException("the other process has ended")));
  }
}
