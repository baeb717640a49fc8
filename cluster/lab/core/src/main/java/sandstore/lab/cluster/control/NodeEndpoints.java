package sandstore.lab.cluster.control;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.NodeId;
import sandstore.wire.Tls;
import sandstore.wire.TlsCredentials;
import sandstore.wire.settings.ListenAddress;

/**
 * The address on which nodes listen, and the certificates of the nodes and the lab.
 *
 * @param host an address of this machine
 * @param certificates a folder that {@code certs} made; none only on loopback
 */
public record NodeEndpoints(String host, Optional<Path> certificates) {
  /** The default. Only this machine reaches the nodes, so the token is enough. */
  public static final NodeEndpoints LOOPBACK =
      new NodeEndpoints(ListenAddress.LOOPBACK.host(), Optional.empty());

  /**
   * @throws UsageException if the host is unknown, or is not loopback and has no certificates
   */
  public NodeEndpoints {
    boolean loopback;
    try {
      loopback = InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      throw new UsageException(
          "there is no address " + Style.sanitize(host), "up raft --bind 0.0.0.0");
    }
    if (!loopback && certificates.isEmpty()) {
      throw new UsageException(
          Style.sanitize(host) + " can be reached from other machines, and needs certificates",
          "certs DIR makes them; then up raft --bind " + Style.sanitize(host) + " --tls DIR");
    }
  }

  /**
   * Returns where the node listens, with its certificate.
   *
   * @throws UsageException if the node has no valid certificate
   */
  public ListenAddress listening(NodeId node) {
    return new ListenAddress(host, certificates.map(folder -> credentials(folder, node)));
  }

  /**
   * The TLS settings of the lab and its clients.
   *
   * @throws UsageException if the lab's credentials are missing or damaged
   */
  public Tls tls() {
    try {
      return Tls.of(certificates.map(folder -> credentials(folder, NodeId.LAB)));
    } catch (IOException e) {
      throw new UsageException(
          String.valueOf(e.getMessage()), "certs DIR makes new ones in another folder");
    }
  }

  private static TlsCredentials credentials(Path folder, NodeId name) {
    TlsCredentials credentials = TlsCredentials.in(folder, name);
    if (!Files.exists(credentials.certificate())) {
      throw new UsageException(
          "there is no certificate for " + name + " in " + folder,
          "certs "
              + CommandLineParser.quoted(folder.toString())
              + " --nodes 15 creates the missing certificates");
    }
    try {
      credentials.check();
    } catch (IOException e) {
      throw new UsageException(String.valueOf(e.getMessage()), "help certs");
    }
    return credentials;
  }
}
