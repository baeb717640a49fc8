// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import sandstore.proto.Address;

final class ResolvedAddressesTest {
  private final Map<String, List<String>> dns = new ConcurrentHashMap<>();
  private final AtomicInteger lookups = new AtomicInteger();
  private volatile List<String> reported = List.of();

  private List<String> lookUp(String host) throws UnknownHostException {
    lookups.incrementAndGet();
    return Optional.ofNullable(dns.get(host)).orElseThrow(UnknownHostException::new);
  }

  private static Address at(String node, String host) {
    return Address.newBuilder().setNode(node).setHost(host).setPort(7400).build();
  }

  @Test
  void followsAHostThatMovesAndKeepsItsAddressWhileDnsFails() {
    try (var addresses =
        new ResolvedAddresses(
            now -> reported = now.stream().map(Address::getHost).toList(), this::lookUp)) {
      addresses.set(List.of(at("node1", "one"), at("node2", "192.0.2.2")));
      assertThat(reported).containsExactly("192.0.2.2");

      dns.put("one", List.of("192.0.2.1"));
      await().until(() -> reported.equals(List.of("192.0.2.1", "192.0.2.2")));

      dns.clear();
      int before = lookups.get();
      await().until(() -> lookups.get() > before);
      addresses.awaitLookups();
      assertThat(reported).containsExactly("192.0.2.1", "192.0.2.2");

      dns.put("one", List.of("192.0.2.9"));
      await().until(() -> reported.equals(List.of("192.0.2.9", "192.0.2.2")));
    }
  }
}
