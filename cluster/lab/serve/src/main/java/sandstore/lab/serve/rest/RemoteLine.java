package sandstore.lab.serve.rest;

import com.google.common.base.Preconditions;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import sandstore.gateway.http.Exchange;
import sandstore.lab.CommandSource;
import sandstore.lab.Lab;
import sandstore.lab.StartedJobs;
import sandstore.lab.card.Card;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.JsonLines;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.LineLimits;
import sandstore.lab.text.BadTextException;
import sandstore.lab.text.TextLines;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Runs the line of one request. The body is the line as text, or {@code {"line": ".."}}. */
public final class RemoteLine {
  /** JSON can take six bytes for a character. */
  private static final int MAX_LINE_BYTES = 7 * LineLimits.MAX_LENGTH;

  private static final int MAX_ANSWER_BYTES = 16 << 20;

  private final Lab lab;
  private final Exchange exchange;
  private final ByteArrayOutputStream answer = new ByteArrayOutputStream();
  private boolean closed;
  private boolean asText;
  private boolean finished;
  private Consumer<String> later = text -> {};

  /** Replaces the fields of a result, for a caller that asks for text. */
  record AsText(@Nullable Boolean onCard, String text) {}

  RemoteLine(Lab lab, Exchange exchange) {
    this.lab = lab;
    this.exchange = exchange;
  }

  /**
   * Runs a line with the key that may act. Each result has the lines that a terminal would show.
   *
   * @param later gets the text of each reply that a job gives after the answer, on the job's thread
   */
  public static void runAsText(Lab lab, Exchange exchange, Consumer<String> later)
      throws IOException {
    RemoteLine line = new RemoteLine(lab, exchange);
    line.asText = true;
    line.later = later;
    line.run(false);
  }

  void run(boolean readOnly) throws IOException {
    byte[] body = exchange.body().readNBytes(MAX_LINE_BYTES + 1);
    String line = body.length > MAX_LINE_BYTES ? null : line(body);
    if (line == null || line.length() > LineLimits.MAX_LENGTH) {
      RestApi.refuse(exchange, 413, LineLimits.TOO_LONG + "; send files to /files/PATH");
      return;
    }
    Path folder = Files.createDirectories(lab.home().resolve("remote"));
    var access =
        readOnly
            ? CommandSource.Access.REMOTE_READ_ONLY
            : asText ? CommandSource.Access.PAGE : CommandSource.Access.REMOTE;
    StartedJobs<String> jobs = new StartedJobs<>(false);
    CommandResult result =
        lab.runFrom(
            new CommandSource(
                folder,
                access,
                Optional.empty(),
                !asText,
                reply -> {
                  collect(asText ? text(reply) : reply);
                  jobs.observe(line, reply);
                }),
            line);
    boolean waits = false;
    if (result.status() == 0 && !asText) { // the page gets the end of a job later
      jobs.await(() -> lab.view().clock().isStopped());
      var failed = jobs.firstFailure();
      waits = failed.filter(StartedJobs.FailedJob::waits).isPresent();
      result = waits ? result : failed.map(StartedJobs.FailedJob::result).orElse(result);
    }
    int status =
        switch (result.status()) {
          case 0 -> waits ? 202 : 200;
          case 1 -> 409;
          case 2 -> 400;
          case 3 -> 503;
          default -> 500;
        };
    exchange.send(status, "application/x-ndjson", finish(result));
  }

  private static String line(byte[] body) throws IOException {
    StringBuilder text = new StringBuilder();
    try {
      TextLines lines = new TextLines("the body", new ByteArrayInputStream(body));
      for (String one = lines.next(); one != null; one = lines.next()) {
        text.append(one).append('\n');
      }
      String line = text.toString().strip();
      line =
          line.startsWith("{")
              ? JsonMapper.shared().readTree(line).path("line").asString("")
              : line;
      Preconditions.checkArgument(
          !line.isBlank(), "send a line such as status, or {\"line\": \"status\"}");
      return line;
    } catch (JacksonException e) {
      throw new IllegalArgumentException("the body is not JSON", e);
    } catch (BadTextException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private static Reply text(Reply reply) {
    if (reply instanceof Reply.Result result) {
      List<String> lines = result.json() ? List.of(JsonLines.line(result)) : result.text();
      String text = String.join("\n", lines);
      return new Reply.Result(
          result.kind(),
          new AsText(Card.isRepeatedBy(result) ? true : null, text),
          List.of(),
          false);
    }
    return reply instanceof Reply.Note note
        ? new Reply.Result(new Reply.Remark(note.text()))
        : reply;
  }

  private synchronized void collect(Reply reply) {
    if (!(reply instanceof Reply.Result result) || result.kind().equals("failure")) {
      return;
    }
    if (finished) {
      later.accept(String.valueOf(result.fields().get("text")));
    } else if (!closed) {
      byte[] line = RestApi.line(result);
      closed = answer.size() + line.length > MAX_ANSWER_BYTES;
      answer.writeBytes(
          closed
              ? RestApi.line(
                  new Reply.Result(new Reply.Remark("results beyond 16 MiB are left out")))
              : line);
    }
  }

  /** Later replies, which come from jobs, are not in the answer. */
  private synchronized byte[] finish(CommandResult result) {
    finished = true;
    if (result.status() != 0) {
      answer.writeBytes(RestApi.line(result.result()));
    }
    return answer.toByteArray();
  }
}
