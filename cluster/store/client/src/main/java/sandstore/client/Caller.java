// SPDX-License-Identifier: Apache-2.0
package sandstore.client;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The party that waits for the writes of another thread, such as the client of an HTTP request. It
 * can give up and write again while that thread still runs. The older writes then never replace the
 * newer ones; see {@link WriteOrder}.
 */
public final class Caller {
  private static final AtomicLong TIME = new AtomicLong();
  private static final ThreadLocal<Caller> OF_THREAD = new ThreadLocal<>();

  /** In the logical time of {@link #now}. */
  final long began = now();

  private final BooleanSupplier gaveUp;

  /**
   * Create it when the request arrives, because that sets the age of its writes.
   *
   * @param gaveUp asked on any thread, and only if a newer write has an overlapping path
   */
  public Caller(BooleanSupplier gaveUp) {
    this.gaveUp = gaveUp;
  }

  /** Returns the caller that this thread serves. Without one, the thread waits for itself. */
  public static Caller current() {
    Caller served = OF_THREAD.get();
    return served == null ? new Caller(() -> false) : served;
  }

  /** Returns a number that is higher at each call. */
  static long now() {
    return TIME.incrementAndGet();
  }

  boolean gaveUp() {
    return gaveUp.getAsBoolean();
  }

  /** Returns work for another thread, whose writes belong to the caller that this thread serves. */
  public static <A, T> Function<A, T> carried(Function<A, T> work) {
    Caller served = OF_THREAD.get();
    return argument -> {
      Caller outer = OF_THREAD.get();
      OF_THREAD.set(served);
      try {
        return work.apply(argument);
      } finally {
        OF_THREAD.set(outer);
      }
    };
  }

  /** Work for a caller. */
  public interface Work<T, E extends Exception> {
    T run() throws E, InterruptedException;
  }

  /** Runs work on this thread. Its writes belong to this caller. */
  public <T, E extends Exception> T serve(Work<T, E> work) throws E, InterruptedException {
    Caller outer = OF_THREAD.get();
    OF_THREAD.set(this);
    try {
      return work.run();
    } finally {
      OF_THREAD.set(outer);
    }
  }
}
