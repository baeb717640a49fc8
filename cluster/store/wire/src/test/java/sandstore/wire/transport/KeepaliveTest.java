package sandstore.wire.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.NetworkInterface;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which connections leave the machine. Nothing is connected here. */
class KeepaliveTest {
  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.1.2.3", "::1", "0.0.0.0", "::"})
  void loopbackStays(String address) throws Exception {
    assertThat(Keepalive.isRemote(InetAddress.getByName(address))).isFalse();
  }

  @Test
  void theMachinesOwnAddressesStay() throws Exception {
    assertThat(NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses))
        .isNotEmpty()
        .noneMatch(Keepalive::isRemote);
  }

  /** Addresses that are reserved for documentation, so that no machine has them. */
  @ParameterizedTest
  @ValueSource(strings = {"192.0.2.1", "2001:db8::1"})
  void allOthersLeave(String address) throws Exception {
    assertThat(Keepalive.isRemote(InetAddress.getByName(address))).isTrue();
  }
}
