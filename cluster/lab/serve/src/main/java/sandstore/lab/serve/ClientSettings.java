package sandstore.lab.serve;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sandstore.gateway.auth.AccessKey;
import sandstore.gateway.http.HostNames;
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

  String of(String name) throws IOException {
    String text =
        Resources.toString(
            Resources.getResource(
                ClientSettings.class, name + (name.equals("grafana") ? ".json" : ".txt")),
            StandardCharsets.UTF_8);
    HostNames names = server.names();
    String host =
        Iterables.getFirst(server.binding.hosts(), names.names().get(0)) + ":" + names.port();
    Optional<Path> authority = server.binding.certificates().map(TlsCredentials::authority);
    return (authority.isPresent() ? text : text.replaceAll(".*@AUTHORITY@.*\n", ""))
        .replace("@URL@", names.scheme() + "://" + host)
        .replace("@HOST@", host)
        .replace("@SCHEME@", names.scheme())
        .replace("@TLS@", authority.isPresent() ? "True" : "False")
        .replace("@NAMES@", String.join(", ", names.names()))
        .replace("@ID@", key.id())
        .replace("@SECRET@", key.secret())
        .replace("@API@", server.settings.token("api"))
        .replace("@READER@", server.settings.token("api-reader"))
        .replace("@LOCAL@", names.address())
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

  Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("addresses", server.addresses());
    fields.put("hosts", server.names().names());
    fields.put(
        "keys",
        Maps.toMap(
            ServerSettings.PAIRS,
            name -> {
              AccessKey pair = server.settings.pair(name);
              return Map.of("id", pair.id(), "secret", pair.secret(), "readOnly", pair.readOnly());
            }));
    fields.put("tokens", Maps.toMap(ServerSettings.TOKENS, server.settings::token));
    return fields;
  }
}
