package sandstore.lab.serve;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import sandstore.gateway.auth.AccessKey;
import sandstore.gateway.http.HostNames;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.text.ResourceText;
import sandstore.wire.TlsCredentials;

/**
 * The texts that {@code serve} prints. Each is a template in the resources of this package. A line
 * with {@code @AUTHORITY@} is only for TLS.
 */
record ClientSettings(RunningServer server, AccessKey key, boolean act) {
  String overview(List<String> kinds) throws IOException {
    StringBuilder text = new StringBuilder();
    for (String kind : kinds) {
      text.append(of(kind)).append(kind.equals("metrics") ? of("prometheus").indent(2) : "");
    }
    return text + of("names");
  }

  /**
   * In a lesson and on the network, only the addresses are given.
   *
   * @param addresses by interface; empty if no server runs
   * @param hosts the host names that the server accepts
   * @param keys the S3 keys {@code main}, {@code second} and {@code reader}
   * @param tokens the keys of the other interfaces
   * @param lines the text that the command prints
   */
  @ResultKind("serve")
  record Served(
      Map<String, String> addresses,
      @Nullable List<String> hosts,
      @Nullable Map<String, Key> keys,
      @Nullable Map<String, String> tokens,
      @Nullable List<String> lines) {
    Served(Map<String, String> addresses) {
      this(addresses, null, null, null, null);
    }
  }

  record Key(String id, boolean readOnly, String secret) {}

  String of(String name) throws IOException {
    String text =
        ResourceText.of(ClientSettings.class, name + (name.equals("grafana") ? ".json" : ".txt"));
    HostNames names = server.names();
    String host =
        Iterables.getFirst(server.binding.hosts(), names.names().get(0)) + ":" + names.port();
    Optional<Path> authority = server.binding.certificates().map(TlsCredentials::authority);
    Optional<String> forwarded = Codespace.hostOf(names.port()).map("https://"::concat);
    return (authority.isPresent() ? text : text.replaceAll(".*@AUTHORITY@.*\n", ""))
        .replace("@PAGE@", forwarded.orElse(names.scheme() + "://" + host))
        .replace("@URL@", names.scheme() + "://" + host)
        .replace("@HOST@", host)
        .replace("@SCHEME@", names.scheme())
        .replace("@TLS@", authority.isPresent() ? "True" : "False")
        .replace("@NAMES@", String.join(", ", names.names()))
        .replace("@ID@", key.id())
        .replace("@SECRET@", key.secret())
        .replace("@API@", server.settings.token("api"))
        .replace("@READER@", server.settings.token("api-reader"))
        .replace("@OWN_PAGE@", forwarded.orElse(names.address()))
        .replace("@WEB@", server.settings.token("web"))
        .replace("@VIEWER@", server.settings.token("web-reader"))
        .replace("@MCP@", server.settings.token(act ? "mcp-act" : "mcp"))
        .replace("@METRICS@", server.settings.token("metrics"))
        .replace(
            "'@AUTHORITY@'",
            "'"
                + authority
                    .map(Path::toString)
                    .orElse("")
                    .replace("'", name.equals("prometheus") ? "''" : "'\"'\"'")
                + "'")
        .replace("@AUTHORITY@", authority.map(Path::toString).orElse(""));
  }

  Served fields(List<String> lines) {
    Map<String, Key> keys = new TreeMap<>();
    for (String name : ServerSettings.PAIRS) {
      AccessKey pair = server.settings.pair(name);
      keys.put(name, new Key(pair.id(), pair.readOnly(), pair.secret()));
    }
    var tokens = new TreeMap<>(Maps.toMap(ServerSettings.TOKENS, server.settings::token));
    return new Served(server.addresses(), server.names().names(), keys, tokens, lines);
  }
}
