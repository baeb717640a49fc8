package sandstore.lab.serve;

import com.google.common.net.InetAddresses;
import com.google.common.net.InternetDomainName;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import sandstore.lab.certificates.CertificateAuthority;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

/**
 * Where the server listens.
 *
 * @param port null for the port of the last start; 0 for any free one
 * @param hosts further names under which clients reach it
 * @param certificates a folder that {@code certs} made
 */
record ServerBinding(
    InetAddress address, @Nullable Integer port, List<String> hosts, Optional<Path> certificates) {
  ServerBinding {
    if (port != null && (port < 0 || port > 65_535)) {
      throw new UsageException("a port is a number up to 65535", "serve s3 --port 9000");
    }

    hosts = hosts.stream().map(host -> host.toLowerCase(Locale.ROOT)).toList();
    for (String host : hosts) {
      if (!InternetDomainName.isValid(host) && !InetAddresses.isUriInetAddress(host)) {
        throw new UsageException(
            Style.sanitize(host) + " is not a host name",
            "give it without scheme and port: --host lab.example");
      }
    }
  }

  /** Refuses an address that other machines can reach without TLS. */
  void requireTlsBeyondLoopback() {
    if (!address.isLoopbackAddress() && certificates.isEmpty()) {
      throw new UsageException(
          "other machines can reach " + address.getHostAddress() + ", so it needs certificates",
          "certs keys makes them; then add --tls keys");
    }
  }

  /** The names that the server accepts. The first works on this machine. */
  List<String> names() {
    String own = address.isAnyLocalAddress() ? "127.0.0.1" : InetAddresses.toUriString(address);
    return Stream.concat(Stream.of(own, "localhost"), hosts.stream()).distinct().toList();
  }

  Optional<SSLContext> tls() {
    try {
      return certificates.isEmpty()
          ? Optional.empty()
          : Optional.of(CertificateAuthority.open(certificates.get()).serverContext(names()));
    } catch (IOException e) {
      throw new UsageException(
          String.valueOf(e.getMessage()),
          "serve needs the authority and its key; certs DIR makes them");
    }
  }
}
