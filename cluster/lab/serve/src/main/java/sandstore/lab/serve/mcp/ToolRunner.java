// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.client.Caller;
import sandstore.lab.attach.ConfinedSession;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.transport.DaemonThreads;

/**
 * Runs tools, a few at a time and each within a time limit. Each call opens its own session, so it
 * reaches the lab that runs now. Thread-safe.
 */
final class ToolRunner implements AutoCloseable {
  /** Shorter than the minute after which common clients give up. */
  static final Duration TIME_LIMIT = Duration.ofSeconds(45);

  static final int THREADS = 8;

  private static final long PROBE_MILLIS = 500;
  private static final Logger LOG = LoggerFactory.getLogger(ToolRunner.class);

  private final ConfinedSession.Connector lab;
  private final Duration timeLimit;
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(THREADS),
          new DaemonThreads("mcp-tool"));

  ToolRunner(ConfinedSession.Connector lab, Duration timeLimit) {
    this.lab = lab;
    this.timeLimit = timeLimit;
  }

  /** Errors are in the answer. An interrupt stops the command. */
  ToolAnswer call(McpTool tool, @Nullable Map<String, Object> given) {
    return call(tool, given, () -> true);
  }

  /** The same. It asks {@code connected} twice a second, and stops the command if that is false. */
  ToolAnswer call(McpTool tool, @Nullable Map<String, Object> given, BooleanSupplier connected) {
    return answer(tool, given == null ? Map.of() : given, connected).naming(tool.name());
  }

  private ToolAnswer answer(
      McpTool tool, Map<String, Object> arguments, BooleanSupplier connected) {
    try {
      requireKnown(tool, arguments.keySet());
      var work = Caller.carried(tool.prepare(arguments));
      return await(tool, threads.submit(() -> run(work)), connected);
    } catch (UsageException e) {
      return ToolAnswer.failure(new CommandResult(2, String.valueOf(e.getMessage()), e.hint()));
    } catch (RejectedExecutionException e) {
      return ToolAnswer.failure(
          new CommandResult(1, "too many calls are running", "wait for their answers"));
    }
  }

  private static void requireKnown(McpTool tool, Set<String> names) {
    List<String> known = tool.parameters().stream().map(ToolParameter::name).toList();
    for (String name : names) {
      if (!known.contains(name)) {
        throw new UsageException(
            tool.name() + " has no argument " + name,
            "it takes " + (known.isEmpty() ? "none" : String.join(", ", known)));
      }
    }
  }

  private ToolAnswer run(Function<ConfinedSession, ToolAnswer> work) throws InterruptedException {
    ConfinedSession session;
    try {
      session = lab.connect();
    } catch (UsageException e) {
      return ToolAnswer.failure(new CommandResult(1, String.valueOf(e.getMessage()), e.hint()));
    }
    try (session) {
      if (Thread.interrupted()) {
        throw new InterruptedException("cancelled while it connected");
      }
      return work.apply(session);
    }
  }

  private ToolAnswer await(McpTool tool, Future<ToolAnswer> answer, BooleanSupplier connected) {
    String problem = "the call was cancelled";
    try {
      long left = timeLimit.toMillis();
      do {
        try {
          return answer.get(Math.min(left, PROBE_MILLIS), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
          left -= PROBE_MILLIS;
        }
      } while (left > 0 && connected.getAsBoolean());
      if (left <= 0) {
        problem = "the call was stopped after " + timeLimit.toSeconds() + " s";
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      LOG.error("the tool {} failed unexpectedly", tool.name(), e);
      problem = "internal error; the log has the details";
    }
    answer.cancel(true);
    return ToolAnswer.failure(
        new CommandResult(tool.readOnly() ? 1 : 3, problem, "status shows the cluster"));
  }

  /** Stops the commands that run. */
  @Override
  public void close() {
    threads.shutdownNow();
  }
}
