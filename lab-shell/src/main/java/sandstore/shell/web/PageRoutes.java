// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import com.google.auto.service.AutoService;
import com.google.common.base.Preconditions;
import java.io.IOException;
import java.io.OutputStream;
import java.security.Permission;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.http.UriText;
import sandstore.lab.Lab;
import sandstore.lab.serve.WebPage;
import sandstore.lab.serve.rest.RemoteLine;
import sandstore.lab.serve.rest.RestApi;
import sandstore.lab.syntax.UsageException;
import sandstore.shell.view.Moment;
import sandstore.shell.view.storage.ChunkRows;
import sandstore.shell.view.storage.ChunkSection;

/**
 * Answers the requests of the page. Only the page itself and its worker need no key; they have no
 * data.
 */
public final class PageRoutes implements WebPage {
  /** Each stream has a thread of the server. */
  private static final int MAX_STREAMS = 200;

  private static final String JSON = "application/json";
  private static final String LINES = "application/x-ndjson";

  private final Lab lab;
  private final PageFeed feed;
  private final PageCompletion completion;
  private final byte[] page = PageDocument.live();
  private final Semaphore streams = new Semaphore(MAX_STREAMS);

  /** The feed of the read-only key. It starts with that key's first request. */
  private @Nullable PageFeed redactedFeed;

  private boolean closed;

  /** Lets {@code serve} find the page. */
  @AutoService(WebPage.Factory.class)
  public static final class Provider implements WebPage.Factory {
    @Override
    public WebPage start(Lab lab) {
      return new PageRoutes(lab);
    }
  }

  private PageRoutes(Lab lab) {
    this.lab = lab;
    feed = new PageFeed(lab, Permission.ACT);
    completion = new PageCompletion(lab);
  }

  @Override
  public void handle(Exchange exchange, Permission permission)
      throws IOException, InterruptedException {
    exchange
        .set("cache-control", "no-store")
        .set("referrer-policy", "no-referrer")
        .set("x-frame-options", "DENY")
        .set("cross-origin-resource-policy", "same-origin")
        .set("content-security-policy", PageDocument.LIVE_POLICY + "; frame-ancestors 'none'");
    String route = exchange.method() + " " + exchange.rawPath();
    try {
      if (route.matches("(GET|HEAD) /(web/?)?")) {
        exchange.send(200, "text/html; charset=utf-8", page);
      } else if (route.equals("GET /web/worker.js")) {
        exchange.send(200, "text/javascript; charset=utf-8", PageDocument.worker());
      } else if (permission == Permission.NONE) {
        RestApi.refuse(
            exchange.set("www-authenticate", "Bearer"),
            401,
            "the key is missing or wrong; open the whole address that serve web prints");
      } else {
        route(exchange, route, permission == Permission.ACT);
      }
    } catch (IllegalArgumentException e) {
      RestApi.refuse(exchange, 400, "the request is malformed: " + e.getMessage());
    } catch (UsageException e) {
      RestApi.refuse(exchange, 409, String.valueOf(e.getMessage()));
    }
  }

  private void route(Exchange exchange, String route, boolean act)
      throws IOException, InterruptedException {
    Map<String, String> query = UriText.query(exchange.rawQuery());
    switch (route) {
      case "GET /web/access" -> exchange.send(200, JSON, PageJson.line(Map.of("act", act)));
      case "GET /web/frames" -> stream(exchange, feedOf(act));
      case "GET /web/past" -> past(exchange, query, feedOf(act));
      case "GET /web/chunks" ->
          exchange.send(
              200,
              JSON,
              PageJson.line(
                  ChunkSection.page(
                      ChunkRows.at(Moment.live(lab)),
                      Integer.parseInt(query.getOrDefault("from", "0")))));
      case "GET /web/image" -> {
        String name = query.getOrDefault("name", "");
        String address = lab.extension().front().flatMap(cards -> cards.image(name)).orElse("");
        exchange.send(200, JSON, PageJson.line(address));
      }
      case "POST /web/answer" -> answer(exchange, query);
      case "POST /web/run", "GET /web/complete", "GET /web/actions", "GET /web/jobs" -> {
        if (!act) {
          RestApi.refuse(exchange, 403, "this key is read-only; nothing ran");
        } else if (exchange.onlyReads()) {
          exchange.send(200, JSON, PageJson.line(lookUp(route, query)));
        } else {
          RemoteLine.runAsText(lab, exchange, feed.jobs::add);
          feed.sendCard();
        }
      }
      default -> RestApi.refuse(exchange, 404, "the page is at /web");
    }
  }

  private PageFeed feedOf(boolean act) {
    return act ? feed : redactedFeed();
  }

  private synchronized PageFeed redactedFeed() {
    if (closed) {
      throw new UsageException("the server has stopped");
    }
    if (redactedFeed == null) {
      redactedFeed = new PageFeed(lab, Permission.LOOK);
    }
    return redactedFeed;
  }

  private void stream(Exchange exchange, PageFeed feed) throws IOException, InterruptedException {
    if (!feed.isRunning() || !streams.tryAcquire()) {
      RestApi.refuse(
          exchange,
          503,
          feed.isRunning()
              ? MAX_STREAMS + " browsers are already watching"
              : "the page has failed; lab.log says why");
      return;
    }
    BlockingQueue<byte[]> batches = feed.join();
    try {
      OutputStream out = exchange.set("content-type", LINES).begin(200, -1);
      while (feed.isRunning()) {
        byte[] batch = batches.poll(2, TimeUnit.SECONDS);
        if (batch != null) {
          out.write(batch);
          out.flush();
        }
      }
    } finally {
      feed.viewers.leave(batches);
      streams.release();
    }
  }

  private static void past(Exchange exchange, Map<String, String> query, PageFeed feed)
      throws IOException {
    boolean byTime = query.containsKey("t");
    long value = Long.parseLong(query.getOrDefault(byTime ? "t" : "n", ""));
    var segment = feed.segment(query.getOrDefault("run", ""), byTime, value);
    if (segment.isEmpty()) {
      RestApi.refuse(exchange, 410, "that moment is gone: the lab no longer has it");
    } else {
      exchange.set("content-encoding", "gzip").send(200, LINES, segment.get().gzip().toByteArray());
    }
  }

  private void answer(Exchange exchange, Map<String, String> query) throws IOException {
    String voter = query.getOrDefault("voter", "");
    Preconditions.checkArgument(
        voter.matches("[\\w-]{8,64}"), "voter is a word of 8 to 64 letters");
    LessonSection.polls(lab).stream()
        .filter(poll -> poll.id().equals(query.get("poll")))
        .findFirst()
        .orElseThrow(() -> new UsageException("this question takes no more answers"))
        .vote(voter, query.getOrDefault("choice", ""));
    exchange.send(200, JSON, PageJson.line(Map.of()));
  }

  /** What only the acting key may read. */
  private List<?> lookUp(String route, Map<String, String> query) {
    return switch (route) {
      case "GET /web/actions" -> feed.actions(query);
      case "GET /web/jobs" ->
          feed.jobs.between(
              Long.parseLong(query.getOrDefault("from", "")),
              Long.parseLong(query.getOrDefault("to", "")));
      default -> completion.offers(query.getOrDefault("line", ""));
    };
  }

  @Override
  public synchronized void close() {
    closed = true;
    feed.close();
    if (redactedFeed != null) {
      redactedFeed.close();
    }
  }
}
