// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.Style;
import sandstore.proto.Event;
import sandstore.proto.RequestServed;
import sandstore.wire.NodeId;

/** Writes a line for each request of {@code lab run}, and sums them up. Thread-safe. */
final class RequestLog implements Consumer<RequestServed>, AutoCloseable {
  private static final int MAX_NAMED = 10;

  private final PrintWriter file;
  private final Multiset<List<String>> failedBefore = HashMultiset.create();
  private final List<String> named = new ArrayList<>();
  private long requests;
  private long faulted;
  private long failed;
  private long retries;
  private long tookEffect;
  private long unknown;

  RequestLog(Path path) throws IOException {
    file = new PrintWriter(Files.newBufferedWriter(path));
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
    unknown += request.getUnknown() && request.getWrites() ? 1 : 0;
    // Not all clients mark a retry. So it is a request like one that has failed.
    List<String> target = List.of(request.getOperation(), request.getKey());
    retries += failedBefore.remove(target) || request.getRepeated() ? 1 : 0;
    if (request.getAnswerLost() || request.getStatus() >= 500) {
      failed++;
      failedBefore.add(target);
    }
    if (request.getAnswerLost()
        && request.getWrites()
        && request.getStatus() < 300
        && !request.getRepeated()) {
      tookEffect++;
      if (named.size() < MAX_NAMED) {
        named.add(
            "  "
                + request.getId()
                + " "
                + request.getOperation()
                + " "
                + Style.sanitize(request.getKey()));
      }
    }
  }

  synchronized List<String> summary() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s: %s met an injected fault, %s failed, %s"
            .formatted(
                EventSentence.count(requests, "request"),
                faulted,
                failed,
                EventSentence.count(retries, "retry")));
    if (requests == 0) {
      lines.add("if the program ignores AWS_ENDPOINT_URL, give it that address yourself");
    }
    if (tookEffect > 0) {
      lines.add(
          EventSentence.count(tookEffect, "write")
              + " took effect, although the program saw an error"
              + (tookEffect > MAX_NAMED ? "; the first are:" : ":"));
      lines.addAll(named);
    }
    if (unknown > 0) {
      lines.add(
          EventSentence.count(unknown, "write")
              + " got an error of the store, and may have happened");
    }
    return lines;
  }

  @Override
  public synchronized void close() {
    file.close();
  }
}
