// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import com.google.common.io.ByteStreams;
import com.google.common.util.concurrent.Futures;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCMessage;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCNotification;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import io.modelcontextprotocol.modern.McpSchema.ErrorCodes;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import sandstore.lab.CommandCatalog;
import sandstore.lab.attach.ConfinedSession;
import sandstore.wire.transport.DaemonThreads;

/**
 * MCP over two streams, with one message on each line. Requests that need the lab run side by side,
 * and the client can cancel them. The others, such as a ping, never wait for those.
 */
public final class McpStdio {
  private static final int MAX_WAITING = 64;

  private final McpDispatcher dispatcher;
  private final PrintStream out;
  private final Map<Object, Future<?>> unanswered = new ConcurrentHashMap<>();
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          ToolRunner.THREADS,
          ToolRunner.THREADS,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(MAX_WAITING),
          new DaemonThreads("mcp-request"));

  /** The revision that the client has asked for; empty before the handshake. */
  private String revision = "";

  private McpStdio(McpDispatcher dispatcher, PrintStream out) {
    this.dispatcher = dispatcher;
    this.out = out;
  }

  /**
   * Serves until the input ends or the output fails. Requests that still run then get one time
   * limit to finish.
   *
   * @param act whether to offer the tools that change the cluster
   */
  public static void serve(
      ConfinedSession.Connector lab, boolean act, InputStream in, PrintStream out)
      throws IOException, InterruptedException {
    try (ToolRunner runner = new ToolRunner(lab, ToolRunner.TIME_LIMIT)) {
      McpCatalog catalog = McpCatalog.of(CommandCatalog.load()::spec, act);
      new McpStdio(new McpDispatcher(catalog, runner), out).readAll(new BufferedInputStream(in));
    }
  }

  private void readAll(InputStream in) throws IOException, InterruptedException {
    try {
      while (skipBlanks(in) && !out.checkError()) {
        InputStream line = new RestOfLine(in);
        byte[] start = line.readNBytes(McpDispatcher.MAX_MESSAGE_BYTES + 1);
        if (start.length > McpDispatcher.MAX_MESSAGE_BYTES) {
          send(OversizedMessage.refusal(start, line));
          ByteStreams.exhaust(line);
        } else {
          receive(start);
        }
      }
      threads.shutdown();
      threads.awaitTermination(ToolRunner.TIME_LIMIT.toSeconds() + 1, TimeUnit.SECONDS);
    } finally {
      threads.shutdownNow();
    }
  }

  /** Returns false at the end of the input. */
  private static boolean skipBlanks(InputStream in) throws IOException {
    int next;
    do {
      in.mark(1);
      next = in.read();
    } while (Character.isWhitespace(next));
    in.reset();
    return next >= 0;
  }

  /** Ends at the next line end. */
  @SuppressWarnings("InputStreamSlowMultibyteRead") // each byte may be the line end
  private static final class RestOfLine extends InputStream {
    private final InputStream in;
    private boolean ended;

    RestOfLine(InputStream in) {
      this.in = in;
    }

    @Override
    public int read() throws IOException {
      int next = ended ? -1 : in.read();
      ended = next < 0 || next == '\n';
      return ended ? -1 : next;
    }
  }

  private void receive(byte[] line) {
    try {
      if (McpBatch.isOne(line)) {
        receiveAll(new McpBatch(line, revision));
      } else {
        dispatch(McpDispatcher.parse(line), response -> response.ifPresent(this::send));
      }
    } catch (McpDispatcher.BadMessageException e) {
      send(e.response);
    }
  }

  /** Sends all responses in one line, when the last request has ended. */
  private void receiveAll(McpBatch batch) {
    List<JSONRPCResponse> responses = new CopyOnWriteArrayList<>(batch.refusals);
    AtomicInteger open = new AtomicInteger(batch.messages.size() + 1);
    Consumer<Optional<JSONRPCResponse>> collect =
        response -> {
          response.ifPresent(responses::add);
          if (open.decrementAndGet() == 0 && !responses.isEmpty()) {
            send(responses);
          }
        };
    batch.messages.forEach(message -> dispatch(message, collect));
    collect.accept(Optional.empty());
  }

  /** Calls {@code onEnd} once. A notification and a cancelled request have no response. */
  private void dispatch(JSONRPCMessage message, Consumer<Optional<JSONRPCResponse>> onEnd) {
    if (message instanceof JSONRPCRequest request) {
      if (request.method().equals("initialize")) {
        revision = String.valueOf(McpDispatcher.field(request.params(), "protocolVersion"));
      }
      start(request, onEnd);
      return;
    }
    if (message instanceof JSONRPCNotification note
        && note.method().equals("notifications/cancelled")) {
      Optional.ofNullable(McpDispatcher.field(note.params(), "requestId"))
          .map(unanswered::get)
          .ifPresent(call -> call.cancel(true));
    }
    onEnd.accept(Optional.empty());
  }

  private void start(JSONRPCRequest request, Consumer<Optional<JSONRPCResponse>> onEnd) {
    FutureTask<JSONRPCResponse> call =
        new FutureTask<>(() -> dispatcher.answer(request)) {
          @Override
          protected void done() {
            unanswered.remove(request.id());
            onEnd.accept(
                isCancelled() ? Optional.empty() : Optional.ofNullable(Futures.getUnchecked(this)));
          }
        };
    if (unanswered.putIfAbsent(request.id(), call) != null) {
      // With the id, the client would take this for the answer to the first request.
      onEnd.accept(
          Optional.of(
              McpDispatcher.refusal(
                  null, ErrorCodes.INVALID_REQUEST, "another request has this id")));
      return;
    }
    try {
      if (request.method().equals("tools/call") || request.method().equals("resources/read")) {
        threads.execute(call);
      } else {
        call.run();
      }
    } catch (RejectedExecutionException e) {
      unanswered.remove(request.id());
      String problem = "too many requests are waiting before " + McpDispatcher.subject(request);
      onEnd.accept(
          Optional.of(McpDispatcher.refusal(request.id(), ErrorCodes.INTERNAL_ERROR, problem)));
    }
  }

  private synchronized void send(Object response) {
    out.writeBytes((McpJson.write(response) + "\n").getBytes(StandardCharsets.UTF_8));
    out.flush();
  }
}
