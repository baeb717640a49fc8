package sandstore.wire.settings;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import sandstore.wire.TlsCredentials;

/**
 * Where a node listens, and its TLS credentials.
 *
 * @param host an address of this machine, or {@code 0.0.0.0} for all
 * @param credentials may be empty only on loopback
 */
public record ListenAddress(String host, Optional<TlsCredentials> credentials) {
  /** On loopback, where the token is enough. */
  public static final ListenAddress LOOPBACK = new ListenAddress("127.0.0.1", Optional.empty());

  /**
   * @throws IOException if the host is unknown, or is not loopback and has no credentials
   */
  public void check() throws IOException {
    if (credentials.isEmpty() && !address().isLoopbackAddress()) {
      throw new IOException(
          host + " is beyond loopback: nothing listens there without certificates (lab certs DIR)");
    }
  }

  /** Returns the host to which processes of this machine connect. */
  public String connectHost() {
    return host.equals("0.0.0.0") ? LOOPBACK.host : host;
  }

  /** Returns the address to bind, after {@link #check}. */
  public InetSocketAddress at(int port) throws IOException {
    check();
    return new InetSocketAddress(address(), port);
  }

  private InetAddress address() throws IOException {
    try {
      return InetAddress.getByName(host);
    } catch (UnknownHostException e) {
      throw new IOException("there is no address " + host, e);
    }
  }
}
