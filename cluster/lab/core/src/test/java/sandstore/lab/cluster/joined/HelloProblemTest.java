// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.joined;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.ConnectTimeoutException;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.net.ConnectException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import sandstore.proto.Address;

final class HelloProblemTest {
  private static HelloProblem of(Exception cause) {
    Address address = Address.newBuilder().setHost("host1").setPort(7400).build();
    Status status = Status.UNAVAILABLE.withCause(cause);
    return HelloProblem.of(status.asRuntimeException(), address, true);
  }

  @Test
  void aRefusedConnectionIsRecognisedInAnyLanguage() {
    assertThat(of(new ConnectException("Verbindungsaufbau abgelehnt")).text())
        .isEqualTo("host1:7400 refuses the connection");
    assertThat(of(new ConnectTimeoutException()).text()).isEqualTo("host1:7400 does not answer");
  }

  @Test
  void aSilentHandshakeIsNoProblemOfCertificates() {
    assertThat(of(new SslHandshakeTimeoutException("timed out")))
        .isEqualTo(new HelloProblem("host1:7400 does not answer", false));
    assertThat(of(new SSLHandshakeException("unknown authority")).text()).contains("certificates");
  }
}
