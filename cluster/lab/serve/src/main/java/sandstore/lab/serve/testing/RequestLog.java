// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.testing;

import java.io.PrintWriter;
import java.io.Writer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.Style;
import sandstore.proto.Event;
import sandstore.proto.RequestServed;
import sandstore.wire.Link;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

/** Writes a line for each S3 request of a tested program, and sums the requests up. Thread-safe. */
final class RequestLog implements Consumer<RequestServed>, AutoCloseable {
  private static final int MAX_NAMED = 10;

  private final PrintWriter file;
  private final RetryCount retries = new RetryCount();
  private final NamedWrites tookEffect =
      new NamedWrites("took effect, although the program saw an error or no answer");
  private final NamedWrites unknown =
      new NamedWrites("got an error of the store or no answer, and may have happened");
  private final Set<String> faultsMet = new HashSet<>();
  private long requests;
  private long faulted;
  private long failed;

  RequestLog(Writer file) {
    this.file = new PrintWriter(file, true);
  }

  @Override
  public synchronized void accept(RequestServed request) {
    String sentence =
        Style.strip(
            EventSentence.of(
                Event.newBuilder().setNode(NodeId.S3.name()).setRequestServed(request).build()));
    String faults =
        request.getFaultsCount() == 0
            ? ""
            : "; injected: " + String.join(", ", request.getFaultsList());
    file.println(
        Instant.now().truncatedTo(ChronoUnit.MILLIS)
            + " "
            + sentence
            + faults
            + (request.getReason().isEmpty() ? "" : "; " + Style.sanitize(request.getReason())));
    requests++;
    faulted += faults.isEmpty() ? 0 : 1;
    faultsMet.addAll(request.getFaultsList());
    boolean hasFailed = request.getAnswerLost() || request.getStatus() >= 500;
    failed += hasFailed ? 1 : 0;
    retries.add(request, hasFailed);
    if (request.getWrites() && request.getUnknown()) {
      unknown.add(request);
    } else if (request.getWrites()
        && request.getAnswerLost()
        && request.getStatus() < 400
        && !request.getRepeated()) {
      tookEffect.add(request);
    }
  }

  /** Whether a fault of this link has affected a request. */
  synchronized boolean hasMet(Link link) {
    return faultsMet.stream().anyMatch(fault -> fault.endsWith(link.toString()));
  }

  synchronized List<String> summary() {
    List<String> lines = new ArrayList<>();
    RetryCount.Total total = retries.total();
    lines.add(
        "%s: %s met an injected fault, %s failed, %s"
            .formatted(
                English.count(requests, "request"),
                faulted,
                failed,
                English.count(total.retries(), "retry")));
    if (total.newCalls() > 0) {
      lines.add(
          "apart from the SDK's retries, "
              + English.count(total.newCalls(), "new call")
              + " repeated a failed request");
    }
    if (requests == 0) {
      lines.add("if the program ignores AWS_ENDPOINT_URL, give it that address yourself");
    }
    tookEffect.addTo(lines);
    unknown.addTo(lines);
    return lines;
  }

  @Override
  public synchronized void close() {
    file.close();
  }

  /** Counts the writes with one outcome, and names the first ones. */
  private static final class NamedWrites {
    private final String outcome;
    private final List<String> first = new ArrayList<>();
    private long count;

    NamedWrites(String outcome) {
      this.outcome = outcome;
    }

    void add(RequestServed write) {
      if (++count <= MAX_NAMED) {
        first.add(
            "  "
                + write.getId()
                + " "
                + write.getOperation()
                + " "
                + Style.sanitize(write.getKey()));
      }
    }

    void addTo(List<String> lines) {
      if (count > 0) {
        lines.add(
            English.count(count, "write")
                + " "
                + outcome
                + (count > MAX_NAMED ? "; the first are:" : ":"));
        lines.addAll(first);
      }
    }
  }
}
