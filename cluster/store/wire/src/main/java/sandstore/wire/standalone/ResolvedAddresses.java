// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.standalone;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import sandstore.proto.Address;
import sandstore.wire.clock.RealTime;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.transport.PeriodicTask;

/**
 * Turns host names into IP addresses, and reports each change. It looks each name up once a second,
 * on threads of its own, so that no call waits for DNS. If a lookup fails, the last address stays.
 * Thread-safe.
 */
@RealTime("a deployment has no cluster clock")
public final class ResolvedAddresses implements AutoCloseable {
  private static final Duration FIRST_LOOKUP = Duration.ofSeconds(5);

  /** Finds the IP addresses of a host. */
  interface Lookup {
    List<String> of(String host) throws UnknownHostException;
  }

  private final Consumer<List<Address>> listener;
  private final Lookup lookup;
  private final ExecutorService lookups = Executors.newCachedThreadPool(new DaemonThreads("dns"));
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("dns-timer"));

  // guarded by this
  private final Map<String, String> ips = new HashMap<>();
  private final Map<String, CompletableFuture<Void>> running = new HashMap<>();
  private List<Address> named = List.of();
  private List<Address> reported = List.of();
  private boolean closed;

  /**
   * Starts without addresses.
   *
   * @param listener gets all addresses whose hosts are known, after each change; it must not block
   */
  public ResolvedAddresses(Consumer<List<Address>> listener) {
    this(
        listener,
        host ->
            Stream.of(InetAddress.getAllByName(host)).map(InetAddress::getHostAddress).toList());
  }

  ResolvedAddresses(Consumer<List<Address>> listener, Lookup lookup) {
    this.listener = listener;
    this.lookup = lookup;
    var unused = PeriodicTask.withFixedDelay(timer, this::refresh, 1, 1, TimeUnit.SECONDS);
  }

  /**
   * Makes this JVM forget a lookup after a second, and a failed one at once. By default it keeps
   * them for 30 and 10 seconds. It has no effect after the first lookup.
   */
  public static void shortenDnsCache() {
    Security.setProperty("networkaddress.cache.ttl", "1");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }

  /** Replaces the addresses. It does not wait for the lookups. */
  public synchronized void set(Collection<Address> addresses) {
    if (!named.equals(List.copyOf(addresses))) {
      named = List.copyOf(addresses);
      refresh();
      report();
    }
  }

  /** Waits up to five seconds for the lookups that run now. */
  public void awaitLookups() {
    CompletableFuture<?>[] all;
    synchronized (this) {
      all = running.values().toArray(CompletableFuture<?>[]::new);
    }
    CompletableFuture.allOf(all)
        .completeOnTimeout(null, FIRST_LOOKUP.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  private synchronized void refresh() {
    running.values().removeIf(CompletableFuture::isDone);
    for (Address address : named) {
      String host = address.getHost();
      if (InetAddresses.isInetAddress(host)) {
        ips.put(host, host);
      } else if (!closed && !running.containsKey(host)) {
        running.put(host, CompletableFuture.runAsync(() -> resolve(host), lookups));
      }
    }
  }

  private void resolve(String host) {
    try {
      List<String> found = lookup.of(host);
      synchronized (this) {
        ips.merge(host, found.get(0), (before, first) -> found.contains(before) ? before : first);
        report();
      }
    } catch (UnknownHostException e) {
      LoggerFactory.getLogger(ResolvedAddresses.class).debug("no address for {}", host, e);
    }
  }

  private void report() {
    List<Address> now =
        named.stream()
            .filter(address -> ips.containsKey(address.getHost()))
            .map(address ->
                address.toBuilder().setHost(ips.getOrDefault(address.getHost(), "")).build())
            .toList();
    if (!closed && !now.equals(reported)) {
      reported = now;
      listener.accept(now);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    timer.shutdownNow();
    lookups.shutdownNow();
  }
}
