// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.joined;

import com.google.common.base.Throwables;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.netty.channel.ConnectTimeoutException;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.net.ConnectException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import sandstore.lab.reply.Style;
import sandstore.proto.Address;
import sandstore.proto.HelloResponse;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.standalone.ClusterFile;

/**
 * Why a node of a joined cluster gives no usable answer.
 *
 * @param text such as {@code host1:7400 refuses the connection}
 * @param lasting whether waiting cannot help
 */
record HelloProblem(String text, boolean lasting) {
  /** Explains a failed call. {@code resolved} says whether the host name has an address. */
  static HelloProblem of(StatusRuntimeException failure, Address address, boolean resolved) {
    String place = ClusterFile.hostAndPort(address);
    Status status = failure.getStatus();
    List<Throwable> causes = Throwables.getCausalChain(failure);

    if (!resolved) {
      return new HelloProblem("there is no host " + address.getHost(), true);
    }
    // A paused node, or a forwarded port that hangs, accepts a connection and then says nothing.
    boolean silent = causes.stream().anyMatch(SslHandshakeTimeoutException.class::isInstance);
    if (!silent && causes.stream().anyMatch(SSLException.class::isInstance)) {
      return new HelloProblem(
          place
              + " and the lab do not accept each other's certificates: one is expired, has another name, or is from another authority",
          true);
    }
    if (status.getCode() == Status.Code.UNAUTHENTICATED) {
      return new HelloProblem(place + " has another token", true);
    }
    if (status.getCode() == Status.Code.UNIMPLEMENTED) {
      return new HelloProblem(place + " was not started by lab node", true);
    }
    boolean refused =
        causes.stream().anyMatch(ConnectException.class::isInstance)
            && causes.stream().noneMatch(ConnectTimeoutException.class::isInstance);
    return new HelloProblem(
        place + (refused ? " refuses the connection" : " does not answer"), false);
  }

  /** Empty if the answer is of this cluster, in a format that this version knows. */
  static Optional<HelloProblem> of(HelloResponse answer, ClusterFile file) {
    if (!answer.getCluster().equals(file.cluster())) {
      return Optional.of(
          new HelloProblem("it belongs to cluster " + Style.sanitize(answer.getCluster()), true));
    }
    return answer.getFormat() > NodeSettings.NEWEST_FORMAT
        ? Optional.of(
            new HelloProblem(
                "it has format " + answer.getFormat() + ", which this version does not know", true))
        : Optional.empty();
  }
}
