package sandstore.lab.serve.rest;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;
import java.util.function.ObjLongConsumer;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.http.UriText;
import sandstore.gateway.s3.RequestMemory;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.condition.StatusDocument;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.JsonLines;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.RequestServed;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;

/** Answers the requests below {@code /api} and {@code /files}. The caller has checked the key. */
public final class RestApi {
  /** Streams and transfers must leave threads for lines and scrapes. */
  private static final int MAX_STREAMS = 40;

  private final Semaphore streams = new Semaphore(MAX_STREAMS);
  private final Lab lab;
  private final Lab store;
  private final ObjLongConsumer<RequestServed> reporter;

  static final String JSON = "application/json";

  /**
   * @param store has the files below {@code /files}
   * @param reporter gets each request for a file, and its nanoseconds
   */
  public RestApi(Lab lab, Lab store, ObjLongConsumer<RequestServed> reporter) {
    this.lab = lab;
    this.store = store;
    this.reporter = reporter;
  }

  public static boolean serves(String path) {
    return (path + "/").startsWith("/api/") || (path + "/").startsWith("/files/");
  }

  public void handle(Exchange exchange, boolean readOnly) throws IOException, InterruptedException {
    exchange.onSilence(
        408,
        JSON,
        () ->
            line(new CommandResult(1, "the client stopped sending; nothing changed", "").result()));
    int permits =
        exchange.rawPath().startsWith("/files") || exchange.rawPath().equals("/api/events") ? 1 : 0;
    if (!streams.tryAcquire(permits)) {
      refuse(exchange, 429, MAX_STREAMS + " transfers and event streams are open");
      return;
    }
    try {
      route(exchange, readOnly);
    } catch (IllegalArgumentException e) {
      refuse(exchange, 400, "the request is malformed: " + e.getMessage());
    } catch (UsageException noCluster) {
      send(
          exchange,
          503,
          new CommandResult(1, String.valueOf(noCluster.getMessage()), noCluster.hint()).result());
    } catch (StoreException e) {
      boolean unknown = e instanceof UnknownOutcome;
      var result =
          new CommandResult(
              unknown ? 3 : 1,
              e.failure().getMessage(),
              unknown ? "it may have happened" : "it did not happen");
      send(exchange, FileResource.status(e), result.result());
    } finally {
      streams.release(permits);
    }
  }

  private void route(Exchange exchange, boolean readOnly) throws IOException, InterruptedException {
    String path = UriText.decode(exchange.rawPath());
    if (path.startsWith("/files")) {
      if (readOnly && !exchange.onlyReads()) {
        refuse(exchange, 403, "this key is read-only");
      } else {
        try (var memory = RequestMemory.OF_PROCESS.newShare()) {
          FileResource file =
              FileResource.of(store, exchange, path.substring("/files".length()), memory);
          new FileRequest(file, reporter).handle();
        }
      }
      return;
    }
    String method = exchange.onlyReads() ? "GET" : exchange.method();
    String allowed = path.equals("/api/run") ? "POST" : "GET, HEAD";
    if (path.matches("/api(/(run|view|events|openapi\\.json)?)?") && !allowed.startsWith(method)) {
      refuse(exchange.set("allow", allowed), 405, path + " has only " + allowed);
      return;
    }
    if (path.equals("/api/events") && exchange.method().equals("HEAD")) {
      exchange.set("content-type", "text/event-stream").begin(200, -1);
      return;
    }
    switch (method + " " + path) {
      case "POST /api/run" -> new RemoteLine(lab, exchange).run(readOnly);
      case "GET /api/view" -> {
        lab.cluster().ifPresent(Cluster::keepLive);
        send(exchange, 200, new Reply.Result(StatusDocument.of(lab.view())));
      }
      case "GET /api/events" -> new EventResource(lab, exchange).send();
      case "GET /api", "GET /api/", "GET /api/openapi.json" ->
          exchange.send(200, JSON, OpenApiDocument.of(lab));
      default ->
          refuse(
              exchange,
              404,
              "the API has POST /api/run, and GET /api/view, /api/events and /api/openapi.json");
    }
  }

  /** Answers a request that changed nothing. */
  public static void refuse(Exchange exchange, int status, String message) throws IOException {
    send(exchange, status, new CommandResult(2, message, "").result());
  }

  static void send(Exchange exchange, int status, Reply.Result result) throws IOException {
    if (exchange.hasBegun()) {
      throw new IOException("only a closed connection shows that the answer is incomplete");
    }
    exchange.send(status, JSON, line(result));
  }

  static byte[] line(Reply.Result result) {
    return (JsonLines.line(result) + "\n").getBytes(StandardCharsets.UTF_8);
  }
}
