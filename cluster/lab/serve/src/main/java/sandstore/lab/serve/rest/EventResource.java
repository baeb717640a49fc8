package sandstore.lab.serve.rest;

import com.google.common.base.Preconditions;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.http.UriText;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.command.observe.Events;
import sandstore.lab.event.LabEvent;
import sandstore.lab.event.RetainedEvents;
import sandstore.lab.eventtext.EventImportance;
import sandstore.lab.reply.JsonLines;
import sandstore.lab.reply.Reply;

/**
 * Sends events as server-sent events, until the cluster goes down. A reader that is too slow sees a
 * gap in the ids.
 */
record EventResource(Lab lab, Exchange exchange) {
  private static final int PAGE = 1000;

  /** A comment after this time shows whether the reader is still there. */
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(2);

  /** A reader could expect these, and take all events for the matching ones. */
  private static final Set<String> FILTERS_OF_THE_COMMAND = Set.of("node", "grep", "kind");

  private static boolean flag(Map<String, String> query, String name, boolean otherwise) {
    String value = query.getOrDefault(name, Boolean.toString(otherwise));
    Preconditions.checkArgument(
        value.matches("(?i)true|1|yes|on|false|0|no|off"), "%s must be true or false", name);
    return value.matches("(?i)true|1|yes|on");
  }

  void send() throws IOException, InterruptedException {
    Cluster cluster = lab.lifecycle().requireCluster();
    Map<String, String> query =
        Maps.filterValues(UriText.query(exchange.rawQuery()), value -> !value.isEmpty());
    query.keySet().stream()
        .filter(FILTERS_OF_THE_COMMAND::contains)
        .findFirst()
        .ifPresent(name -> {
          throw new IllegalArgumentException(
              "this stream has no filter " + name + "; it takes after, all and follow");
        });
    boolean all = flag(query, "all", UriText.query(exchange.rawQuery()).containsKey("all"));
    boolean follow = flag(query, "follow", true);
    cluster.settle();
    long end = cluster.events().last();
    String from =
        exchange
            .headers()
            .getOrDefault(
                "last-event-id", query.getOrDefault("after", follow ? Long.toString(end) : "0"));
    Preconditions.checkArgument(
        from.matches("[0-9]{1,18}"), "after must be the number of an event");
    long after = Math.min(end, Long.parseLong(from));
    OutputStream out =
        exchange
            .set("content-type", "text/event-stream")
            .set("cache-control", "no-store")
            .begin(200, -1);
    for (long commentAt = System.nanoTime();
        follow ? lab.cluster().orElse(null) == cluster : after < end; ) {
      StringBuilder text = new StringBuilder();
      if (System.nanoTime() - commentAt >= 0) {
        commentAt = System.nanoTime() + KEEP_ALIVE.toNanos();
        text.append(":\n\n");
      }
      for (LabEvent event : cluster.events().after(after, PAGE)) {
        after = event.order();
        if (all
            || EventImportance.of(event.event()) != EventImportance.ROUTINE
            || RetainedEvents.isCause(event.event())) {
          text.append(
              "id: "
                  + after
                  + "\ndata: "
                  + JsonLines.line(new Reply.Result(Events.Line.of(event)))
                  + "\n\n");
        }
      }
      out.write(text.toString().getBytes(StandardCharsets.UTF_8));
      out.flush();
      long seen = after;
      if (follow) {
        cluster.await(view -> view.order() > seen, KEEP_ALIVE);
      }
    }
    if (follow) {
      out.write(
          "event: down\ndata: {\"v\":1,\"kind\":\"down\"}\nid: 0\n\n"
              .getBytes(StandardCharsets.UTF_8));
    }
  }
}
