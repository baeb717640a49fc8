package sandstore.gateway.http;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The names under which a server answers. Any web page can send requests to loopback, so the server
 * refuses other names and other origins.
 *
 * @param names in lower case; the first is for addresses that the lab prints
 */
public record HostNames(String scheme, List<String> names, int port) {
  /** Such as {@code http://127.0.0.1:9000}. */
  public String address() {
    return address(names.get(0));
  }

  private String address(String name) {
    return scheme + "://" + name + ":" + port;
  }

  /**
   * The text before one of the names in {@code Host}, or "" for the name itself. Empty if the
   * request must be refused. The port may differ, because containers map ports.
   */
  public Optional<String> subdomain(Exchange exchange) {
    return hasOwnOrigin(exchange) ? subdomainForAnyOrigin(exchange) : Optional.empty();
  }

  /** Like {@link #subdomain}, but the caller must judge the origin. */
  public Optional<String> subdomainForAnyOrigin(Exchange exchange) {
    String host = withoutPort(exchange.header("host").toLowerCase(Locale.ROOT));
    if (names.contains(host)) {
      return Optional.of("");
    }
    return names.stream()
        .filter(name -> host.endsWith("." + name))
        .map(name -> host.substring(0, host.length() - name.length() - 1))
        .min(Comparator.comparingInt(String::length));
  }

  /**
   * A tunnel or a proxy changes port and scheme. Then the origin must have one of the names, and be
   * the address that the browser called. {@code Host} shows that; if a proxy has replaced it,
   * {@code Sec-Fetch-Site} does. A page can set neither.
   */
  public boolean hasOwnOrigin(Exchange exchange) {
    String origin = exchange.header("origin").toLowerCase(Locale.ROOT);
    if (origin.isEmpty() || names.stream().map(this::address).anyMatch(origin::equals)) {
      return true;
    }
    String authority = origin.replaceFirst("^(https|" + scheme + ")://", "");
    return !authority.equals(origin)
        && names.contains(withoutPort(authority))
        && (authority.equalsIgnoreCase(exchange.header("host"))
            || exchange.header("sec-fetch-site").equals("same-origin"));
  }

  private static String withoutPort(String authority) {
    int colon = authority.lastIndexOf(':');
    return colon < 0 || authority.endsWith("]") ? authority : authority.substring(0, colon);
  }
}
