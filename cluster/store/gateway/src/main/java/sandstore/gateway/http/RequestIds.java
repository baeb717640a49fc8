package sandstore.gateway.http;

import java.util.concurrent.atomic.AtomicLong;

/** Numbers the requests that can become events: r1, r2 and so on. Thread-safe. */
public final class RequestIds {
  private static final AtomicLong LAST = new AtomicLong();

  private RequestIds() {}

  public static String next() {
    return "r" + LAST.incrementAndGet();
  }
}
