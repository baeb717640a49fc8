// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.edge;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.s3.RequestFaults;
import sandstore.gateway.s3.S3Handler;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.view.RequestRuleText;
import sandstore.proto.Event;
import sandstore.proto.NodeRule;
import sandstore.proto.RequestRule;
import sandstore.proto.RequestServed;
import sandstore.proto.RequestWaiting;

/** One S3 request from its arrival to its end, with the faults that it meets. */
public final class OpenRequest implements RequestFaults {
  /**
   * The status of a request that did not reach the store; nginx uses it for a closed connection.
   */
  private static final int NOT_SERVED = 499;

  private static final int SLICES_PER_SECOND = 10;
  private static final long REPORT_AFTER_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Optional<Cluster> cluster;
  private final Optional<HttpLink> link;
  private final Exchange exchange;
  private final NodeRule rules;
  private final long beganNanos = System.nanoTime();
  private final List<String> met = new CopyOnWriteArrayList<>();
  private final RequestWaiting.Builder waiting; // guarded by this
  private boolean reported; // guarded by this
  private boolean ended; // guarded by this
  private volatile RequestRule.Effect ending = RequestRule.Effect.EFFECT_UNKNOWN;
  private volatile long bytesPerSecond = Long.MAX_VALUE;
  private final AtomicLong bytesLeft = new AtomicLong(Long.MAX_VALUE);
  private volatile boolean answering;
  private volatile boolean closed;
  private volatile boolean hidesError;
  private final Thread handler = Thread.currentThread();

  /** Without a cluster, there are no faults. The id has the form {@code r17}. */
  public OpenRequest(Optional<Cluster> cluster, String id, Exchange exchange) {
    this.cluster = cluster;
    this.exchange = exchange;
    this.waiting = RequestWaiting.newBuilder().setId(id).setOperation("Request");
    this.link =
        cluster.map(up -> new HttpLink(up.s3(), Long.parseLong(id.substring(1)), this::waitsFor));
    this.rules = link.map(to -> to.server().rule()).orElse(NodeRule.getDefaultInstance());
  }

  @Override
  public void beforeRequest(String operation, String key) throws IOException {
    synchronized (this) {
      waiting.setOperation(operation).setKey(key);
    }
    List<RuleCounters.Choice> choices =
        rules.getRequestRulesList().stream()
            .map(rule -> counters().choose(rule, operation, key))
            .toList();
    cross(false);
    for (RuleCounters.Choice choice : choices) {
      if (canApply(choice.rule().getEffect()) && counters().hits(choice)) {
        apply(choice.rule());
      }
    }
    synchronized (this) {
      waiting.clearCause();
      reported = false;
    }
  }

  private RuleCounters counters() {
    return RuleCounters.of(cluster.orElseThrow());
  }

  /** A connection closes only once, and only a body can be cut off. */
  private boolean canApply(RequestRule.Effect effect) {
    return switch (effect) {
      case DELAY, BANDWIDTH -> true;
      case TRUNCATE -> !willClose() && (exchange.length() != 0 || exchange.method().equals("GET"));
      default -> !willClose();
    };
  }

  private boolean willClose() {
    return ending != RequestRule.Effect.EFFECT_UNKNOWN;
  }

  private void apply(RequestRule rule) throws IOException {
    if (rule.getEffect() == RequestRule.Effect.DELAY) {
      waitsFor(RequestRuleText.effect(rule));
      sleep(TimeUnit.MILLISECONDS.toNanos(rule.getAmount()));
      return;
    }
    met.add(RequestRuleText.effect(rule));
    switch (rule.getEffect()) {
      case ERROR, ERROR_IN_BODY -> {
        hidesError = rule.getEffect() == RequestRule.Effect.ERROR_IN_BODY;
        throw (rule.getAmount() == 503 ? S3Error.SLOW_DOWN : S3Error.INTERNAL_ERROR)
            .because("The lab injected this error. This attempt changed nothing.");
      }
      case TCP_RESET -> {
        exchange.reset();
        throw close();
      }
      case RESET -> throw close();
      case BANDWIDTH -> bytesPerSecond = Math.min(bytesPerSecond, rule.getAmount());
      default -> ending = rule.getEffect();
    }
    if (rule.getEffect() == RequestRule.Effect.TRUNCATE && exchange.length() != 0) {
      bytesLeft.set(exchange.length() / 2);
    }
  }

  private void cross(boolean answer) throws IOException {
    try {
      if (link.isPresent() && !link.get().carry(answer, timeout())) {
        throw close();
      }
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  @Override
  public int beforeBytes(int wanted) throws IOException {
    if (closed || bytesLeft.get() <= 0) {
      throw close();
    }
    return (int) Math.min(wanted, Math.min(bytesLeft.get(), bytesPerSecond / SLICES_PER_SECOND));
  }

  @Override
  public void moved(int bytes) throws IOException {
    bytesLeft.addAndGet(-bytes);
    if (bytesPerSecond != Long.MAX_VALUE) {
      sleep(TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond);
    }
  }

  @Override
  public void beforeAnswer(long length) throws IOException {
    if (closed) {
      throw close();
    }
    if (answering) {
      return;
    }
    answering = true;
    if (ending == RequestRule.Effect.TRUNCATE && length > 1) {
      bytesLeft.set(length / 2);
    } else if (willClose()) {
      throw close();
    }
    cross(true);
  }

  @Override
  public boolean mayDisturbAnswer() {
    return willClose() || link.filter(HttpLink::mayDisturbAnswer).isPresent();
  }

  @Override
  public Duration timeout() {
    return rules.getTimeoutMillis() == 0
        ? S3Handler.TIMEOUT
        : Duration.ofMillis(rules.getTimeoutMillis());
  }

  @Override
  public boolean usesRetryCache() {
    return !rules.getNoRetryCache();
  }

  @Override
  public boolean hidesError() {
    return hidesError;
  }

  /** Ends the request without an answer, unless it has ended. Its event follows shortly. */
  public synchronized void abort() {
    if (!ended) {
      handler.interrupt();
    }
  }

  @Override
  public synchronized void describe(RequestServed.Builder event) {
    ended = true;
    event.setAttempt(RetryHeaders.attempt(exchange)).setVariant(RetryHeaders.variant(exchange));
    event.addAllFaults(met).setAnswerLost(closed || willClose());
    if (closed
        && (!answering || exchange.status() != 0)) { // the error is only the closed connection
      event
          .setStatus(answering ? exchange.status() : NOT_SERVED)
          .clearError()
          .clearReason()
          .clearProblems()
          .clearUnknown();
    }
  }

  /** Reports the request as waiting, once, if it is older than a second. */
  public synchronized void reportIfLate() {
    if (!reported && System.nanoTime() - beganNanos > REPORT_AFTER_NANOS) {
      report();
    }
  }

  /** Whether its end needs an event, because it has met a fault or was reported as waiting. */
  public synchronized boolean isNotable() {
    return reported || !met.isEmpty();
  }

  private synchronized void waitsFor(String fault) {
    met.add(fault);
    waiting.setCause(fault);
    report();
  }

  private void report() {
    if (!ended) {
      reported = true;
      link.ifPresent(
          to -> to.server().events().report(Event.newBuilder().setRequestWaiting(waiting)));
    }
  }

  private void sleep(long nanos) throws IOException {
    try {
      TimeUnit.NANOSECONDS.sleep(nanos);
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  private IOException interrupted() {
    Thread.currentThread().interrupt();
    return close();
  }

  private IOException close() {
    closed = true;
    return new IOException("an injected fault closes the connection");
  }
}
