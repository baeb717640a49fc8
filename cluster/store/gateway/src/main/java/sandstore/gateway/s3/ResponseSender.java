package sandstore.gateway.s3;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.protocol.XmlWriter;
import sandstore.wire.clock.RealTime;
import sandstore.wire.transport.PeriodicTask;

/**
 * Sends the answer to one request. During long work it sends status 200 and white space, so that
 * the client keeps waiting; an error then stands in the body.
 */
@RealTime("keeps the connection of an outside client alive")
final class ResponseSender {
  private static final int LATE_SECONDS = 20;

  private final Exchange exchange;
  private final ScheduledExecutorService timer;
  private @Nullable Future<?> ticks;
  private @Nullable OutputStream early;
  private boolean ended;
  private Supplier<Optional<EarlyVersionId>> source = Optional::empty;
  private Optional<EarlyVersionId> earlyId = Optional.empty();

  ResponseSender(Exchange exchange, ScheduledExecutorService timer) {
    this.exchange = exchange;
    this.timer = timer;
  }

  /**
   * Sends a space each second. The body of the request must have been read.
   *
   * @param late whether the first space waits for 20 s; clients wait 30 s or more
   */
  synchronized void keepAlive(boolean late) {
    if (ticks == null) {
      ticks =
          PeriodicTask.withFixedDelay(
              timer, this::tick, late ? LATE_SECONDS : 1, 1, TimeUnit.SECONDS);
    }
  }

  /** Sets where an early answer gets its version id. */
  synchronized void offerEarlyId(Supplier<Optional<EarlyVersionId>> from) {
    source = from;
  }

  /** The id that the early answer has sent. */
  synchronized Optional<EarlyVersionId> earlyId() {
    return earlyId;
  }

  private synchronized void tick() {
    if (ended || exchange.faults().mayDisturbAnswer()) {
      return;
    }
    try {
      if (early == null) {
        Optional<EarlyVersionId> offered = source.get();
        Optional<String> id = offered.flatMap(EarlyVersionId::send);
        if (offered.isPresent() && id.isEmpty()) {
          return; // the commit has begun, so the usual answer is near
        }
        earlyId = offered;
        id.ifPresent(value -> exchange.set(ObjectVersions.ID, value));
        early = exchange.set("content-type", XmlWriter.TYPE).begin(200, -1);
        early.write(XmlWriter.DECLARATION.getBytes(StandardCharsets.UTF_8));
      }
      early.write(' ');
      early.flush();
    } catch (IOException gone) {
      stop(); // the work goes on, and a retry gets its answer
    }
  }

  synchronized void stop() {
    ended = true;
    if (ticks != null) {
      ticks.cancel(false);
    }
  }

  synchronized void send(S3Response response) throws IOException {
    stop();
    if (early != null) {
      early.write(response.xml().getBytes(StandardCharsets.UTF_8));
    } else if (!exchange.hasBegun()) {
      response.headers().forEach(exchange::set);
      exchange.send(response.status(), XmlWriter.TYPE, response.body());
    } else if (response.error() != null) {
      // Only a closed connection shows the client that a download is incomplete.
      throw new IOException(response.error());
    }
  }
}
