// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static sandstore.lab.serve.StoreChange.APPEND;
import static sandstore.lab.serve.StoreChange.COPY;
import static sandstore.lab.serve.StoreChange.MAKE_FOLDER;
import static sandstore.lab.serve.StoreChange.MOVE_AWAY;
import static sandstore.lab.serve.StoreChange.MULTIPART;
import static sandstore.lab.serve.StoreChange.PUT;
import static sandstore.lab.serve.StoreChange.REMOVE;
import static sandstore.lab.serve.StoreChange.REMOVE_PARENT;

import com.google.common.base.Joiner;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import sandstore.client.AsyncStore;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.client.StoreClient;

/** A way into the store, with the way in which its user gives up on a write. */
enum Entrance {
  /** The command times out. */
  PROMPT(EnumSet.complementOf(EnumSet.of(MULTIPART))) {
    @Override
    Running start(Clients to, StoreChange change, String folder, String text, Duration timeout) {
      return timingOut(() -> to.run(change.line(folder, text) + timeoutOption(timeout)));
    }
  },

  /** The command is interrupted, as by Ctrl-C or {@code cancel}. */
  INTERRUPTED(EnumSet.complementOf(EnumSet.of(MULTIPART))) {
    @Override
    Running start(Clients to, StoreChange change, String folder, String text, Duration timeout) {
      return interruptible(() -> to.run(change.line(folder, text)));
    }
  },

  /** The command {@code s3} is interrupted, and the newer write comes from the prompt. */
  S3_COMMAND(EnumSet.of(MULTIPART)) {
    @Override
    Running start(Clients to, StoreChange change, String folder, String text, Duration timeout) {
      return interruptible(() -> to.run(change.line(folder, text)));
    }
  },

  /** The tool times out. */
  MCP(EnumSet.of(PUT, REMOVE)) {
    @Override
    Running start(Clients to, StoreChange change, String folder, String text, Duration timeout) {
      String body = toolCall(change, folder, text, timeout);
      return timingOut(
          () -> to.lab().api("mcp-act", "POST", "/mcp", body, "content-type", "application/json"));
    }
  },

  /** The client closes its connection, while the tool still runs. */
  MCP_DISCONNECTED(MCP.changes) {
    @Override
    Running start(Clients to, StoreChange change, String folder, String text, Duration timeout)
        throws IOException {
      String key = "Bearer " + to.lab().server().settings.token("mcp-act");
      return request(
          to.lab(),
          "POST /mcp",
          Map.of("authorization", key, "content-type", "application/json"),
          toolCall(change, folder, text, PATIENT));
    }
  },

  /** The call of a program times out. */
  LIBRARY(EnumSet.of(PUT, APPEND, REMOVE, MOVE_AWAY, MAKE_FOLDER, REMOVE_PARENT)) {
    @Override
    Running start(Clients to, StoreChange change, String folder, String text, Duration timeout)
        throws InterruptedException {
      var future = submit(to.async(), change, folder, text, timeout);
      return new Running(future::isDone, Optional.empty());
    }
  },

  /** A program cancels a future, and does not wait for its thread. */
  CANCELLED_FUTURE(LIBRARY.changes) {
    @Override
    Running start(Clients to, StoreChange change, String folder, String text, Duration timeout)
        throws InterruptedException {
      // Without an interrupt, the thread goes on with the write.
      var future = submit(to.async(), change, folder, text, PATIENT);
      return new Running(future::isDone, Optional.of(() -> future.cancel(false)));
    }
  },

  /** The client closes its connection, while the server still works on the request. */
  S3(EnumSet.of(PUT, REMOVE, COPY)) {
    @Override
    Running start(Clients to, StoreChange change, String folder, String text, Duration timeout)
        throws IOException {
      String method = change == REMOVE ? "DELETE" : "PUT";
      String target = folder + "/d/x";
      var headers =
          change == COPY
              ? to.lab().signed(method, target, "x-amz-copy-source", folder + "/other")
              : to.lab().signed(method, target);
      return request(to.lab(), method + " " + target, headers, change == PUT ? text : "");
    }
  },

  /** Like {@link #S3}. */
  REST(EnumSet.of(PUT, REMOVE)) {
    @Override
    Running start(Clients to, StoreChange change, String folder, String text, Duration timeout)
        throws IOException {
      return request(
          to.lab(),
          (change == REMOVE ? "DELETE" : "PUT") + " /files" + folder + "/d/x",
          Map.of("authorization", "Bearer " + to.lab().server().settings.token("api")),
          change == PUT ? text : "");
    }
  };

  static final Duration PATIENT = Duration.ofSeconds(50);

  /** A lab, and the client of a program. */
  record Clients(ServedLab lab, StoreClient program, AsyncStore async) {
    int run(String line) {
      return lab.lab.run(line, reply -> {}).status();
    }
  }

  /**
   * A write that has begun.
   *
   * @param giveUp empty if the user waits for the timeout
   */
  record Running(BooleanSupplier ended, Optional<AutoCloseable> giveUp) {}

  @SuppressWarnings("ImmutableEnumChecker") // never changed
  final Set<StoreChange> changes;

  Entrance(Set<StoreChange> changes) {
    this.changes = changes;
  }

  abstract Running start(
      Clients to, StoreChange change, String folder, String text, Duration timeout)
      throws IOException, InterruptedException;

  /** This entrance if it has the change. The prompt is the same client for all but a program. */
  Entrance orPromptFor(StoreChange change) {
    return changes.contains(change) ? this : PROMPT;
  }

  private static String toolCall(StoreChange change, String folder, String text, Duration timeout) {
    return """
    {"jsonrpc":"2.0","id":1,"method":"tools/call",
     "params":{"name":"%s","arguments":{%s"remote":"%s/d/x","timeout":"%ss"}}}
    """
        .formatted(
            change == REMOVE ? "rm" : "put",
            change == REMOVE ? "" : "\"text\":\"" + text + "\",",
            folder,
            timeout.toSeconds());
  }

  private static String timeoutOption(Duration timeout) {
    return " --timeout " + timeout.toSeconds() + "s";
  }

  private static Thread begin(Callable<?> work) {
    Thread thread = new Thread(new FutureTask<>(work));
    thread.start();
    return thread;
  }

  private static Running timingOut(Callable<?> work) {
    Thread thread = begin(work);
    return new Running(() -> !thread.isAlive(), Optional.empty());
  }

  private static Running interruptible(Callable<?> work) {
    Thread thread = begin(work);
    return new Running(
        () -> !thread.isAlive(),
        Optional.of(() -> {
          thread.interrupt();
          thread.join();
        }));
  }

  private static CompletableFuture<?> submit(
      AsyncStore store, StoreChange change, String folder, String text, Duration timeout)
      throws InterruptedException {
    Call call = new Call(Optional.empty(), timeout, false);
    String file = folder + "/d/x";
    var bytes = new ByteArrayInputStream(text.getBytes(UTF_8));
    return switch (change) {
      case PUT -> store.put(bytes, text.length(), file, null, call, Progress.NONE);
      case APPEND -> store.append(bytes, file, call, Progress.NONE);
      case REMOVE -> store.remove(file, false, call);
      case MOVE_AWAY -> store.rename(file, folder + "/" + text, false, call);
      case MAKE_FOLDER -> store.makeFolder(file, false, call);
      case REMOVE_PARENT -> store.remove(folder + "/d", true, call);
      default -> throw new IllegalArgumentException(change + " has no asynchronous form");
    };
  }

  private static Running request(ServedLab lab, String line, Map<String, String> given, String body)
      throws IOException {
    Map<String, String> headers = new HashMap<>(given);
    headers.put("host", lab.uri("").getAuthority());
    headers.put("content-length", Integer.toString(body.length()));
    String head = Joiner.on("\r\n").withKeyValueSeparator(": ").join(headers);
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), lab.server().names().port());
    socket
        .getOutputStream()
        .write((line + " HTTP/1.0\r\n" + head + "\r\n\r\n" + body).getBytes(UTF_8));
    Thread reader =
        begin(() -> {
          try (socket) {
            return socket.getInputStream().readAllBytes();
          }
        });
    return new Running(
        () -> !reader.isAlive(),
        Optional.of(() -> {
          socket.close();
          reader.join();
        }));
  }
}
