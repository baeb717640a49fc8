package sandstore.lab.linearizability;

import java.util.concurrent.atomic.AtomicBoolean;

/** The memory limit and the cancellation flag for one run of an engine. */
final class MemoryBudget {
  private final long bytes;
  private final AtomicBoolean cancelled;
  private long used;

  /**
   * @param bytes the limit; the engines estimate their use
   * @param cancelled another thread sets it to stop the engine
   */
  MemoryBudget(long bytes, AtomicBoolean cancelled) {
    this.bytes = bytes;
    this.cancelled = cancelled;
  }

  static MemoryBudget of(long bytes) {
    return new MemoryBudget(bytes, new AtomicBoolean());
  }

  /** Counts more bytes as used. Returns false if the engine must stop. */
  boolean reserve(long more) {
    used += more;
    return used <= bytes && !cancelled.get();
  }

  void release(long less) {
    used -= less;
  }

  EngineResult exhausted() {
    return EngineResult.unknown(
        cancelled.get() ? "cancelled" : "more than " + (bytes >> 20) + " MiB would be needed");
  }
}
