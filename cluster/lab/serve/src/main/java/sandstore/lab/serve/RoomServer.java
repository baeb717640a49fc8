// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.http.HostNames;
import sandstore.gateway.http.HttpListener;
import sandstore.lab.Lab;
import sandstore.lab.certificates.CertificateAuthority;
import sandstore.lab.serve.rest.RestApi;
import sandstore.lab.syntax.UsageException;

/**
 * Serves the page to a room. It has its own port, so that the room reaches no other interface, and
 * it accepts only the read-only key.
 */
final class RoomServer implements AutoCloseable {
  final ServerBinding binding;
  private final Lab lab;
  private final ServerSettings settings;
  private final WebPage page;
  private final CompletableFuture<HostNames> names = new CompletableFuture<>();
  private final HttpListener listener;

  RoomServer(Lab lab, ServerBinding binding, ServerSettings settings, WebPage page)
      throws IOException {
    this.lab = lab;
    this.binding = binding;
    this.settings = settings;
    this.page = page;
    int port = Objects.requireNonNullElse(binding.port(), (settings.port() + 1) % 65_536);
    try {
      listener =
          new HttpListener(
              new InetSocketAddress(binding.address(), port),
              binding.tls(),
              RunningServer.SILENCE,
              this::handle);
    } catch (SocketException e) {
      throw new UsageException(
          "cannot listen on "
              + binding.address().getHostAddress()
              + ", port "
              + port
              + ": "
              + e.getMessage(),
          "use an address of this machine, or --bind 0.0.0.0; --port 0 takes a free port");
    }
    names.complete(
        new HostNames(
            binding.certificates().isPresent() ? "https" : "http",
            binding.names(),
            listener.port()));
  }

  /**
   * The given names. For a server on all addresses, also those addresses; private ones come first.
   */
  static List<String> hosts(InetAddress address, List<String> given) throws SocketException {
    List<InetAddress> own = new ArrayList<>();
    for (NetworkInterface card : Collections.list(NetworkInterface.getNetworkInterfaces())) {
      boolean forContainers = card.getName().matches("(docker|br-|virbr).*");
      if (address.isAnyLocalAddress() && card.isUp() && !card.isLoopback() && !forContainers) {
        card.inetAddresses().filter(Inet4Address.class::isInstance).forEach(own::add);
      }
    }
    own.sort(Comparator.comparing(one -> !one.isSiteLocalAddress()));
    return Stream.concat(given.stream(), own.stream().map(InetAddress::getHostAddress)).toList();
  }

  /** The folder of the lab's own authority. The first call makes it. */
  static Path ownCertificates(Lab lab) throws IOException {
    Path folder = lab.home().resolve("web-certificates");
    if (!CertificateAuthority.exists(folder)) {
      CertificateAuthority.create(folder);
    }
    return folder;
  }

  private void handle(Exchange exchange) throws IOException, InterruptedException {
    if (exchange.hasOversizedHeaders()
        || !names.join().subdomain(exchange).equals(Optional.of(""))) {
      RestApi.refuse(
          exchange,
          403,
          "Host or Origin is not a name of this server, or the headers are too large");
      return;
    }
    boolean known = settings.tokenOf(exchange).equals("web-reader");
    Runnable endUse = known ? lab.beginUse() : () -> {};
    try {
      page.handle(exchange, known ? WebPage.Permission.LOOK : WebPage.Permission.NONE);
    } finally {
      endUse.run();
    }
  }

  /** Without the key. */
  String address() {
    return names.join().scheme()
        + "://"
        + Iterables.getFirst(binding.hosts(), binding.names().get(0))
        + ":"
        + listener.port()
        + "/";
  }

  /**
   * What the teacher shows to the room. The code comes last, so that it stays on a small screen.
   */
  List<String> invitation() {
    String link = address() + "#key=" + settings.token("web-reader");
    List<String> lines = new ArrayList<>();
    lines.add(
        binding.certificates().isPresent()
            ? "Browsers do not know the lab's certificate, and warn once. --plain avoids that."
            : "Without TLS, other devices on this network can read the page and its key.");
    lines.add("Host names: " + String.join(", ", binding.names()) + ". For the room, read-only:");
    lines.add(link);
    lines.addAll(QrPicture.of(link));
    return lines;
  }

  @Override
  public void close() {
    listener.close();
  }
}
