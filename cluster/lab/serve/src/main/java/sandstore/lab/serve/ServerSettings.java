package sandstore.lab.serve;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.TreeMap;
import sandstore.gateway.auth.AccessKey;
import sandstore.gateway.auth.SignatureV4;
import sandstore.gateway.http.Exchange;
import sandstore.lab.process.EditableFile;
import sandstore.lab.process.LabHome;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.file.HomeFile;

/** The port and the keys of a home. They stay the same from one start to the next. */
public final class ServerSettings {
  /** The key pairs of S3. The last may only read. */
  static final List<String> PAIRS = List.of("main", "second", "reader");

  static final List<String> TOKENS =
      List.of("api", "api-reader", "metrics", "mcp", "mcp-act", "web", "web-reader");

  private static final EditableFile FILE =
      new EditableFile(
          new HomeFile("serve.properties"), ServerSettings::areSettings, LabHome::replaceSecret);

  private final Path home;
  private final Properties saved = new Properties();
  private final Properties values = new Properties();

  /** Reads the file, and makes the keys that it lacks. */
  ServerSettings(Path home) throws IOException {
    this.home = home;
    saved.load(new StringReader(String.join("\n", FILE.read(home)).replace("\\", "\\\\")));
    saved.replaceAll((name, value) -> value.toString().strip());
    values.putAll(saved);
    for (String pair : PAIRS) {
      require("s3." + pair + ".id", "SAND" + random(8).toUpperCase(Locale.ROOT));
      require("s3." + pair + ".secret", random(20));
    }
    TOKENS.forEach(token -> require("token." + token, random(20)));
    if (!values.getProperty("port", "0").matches("[0-9]{1,5}") || port() > 65_535) {
      throw damaged("port must be a number up to 65535");
    }
  }

  /** Another program's settings can have a port too, but they have more than that. */
  private static boolean areSettings(List<String> lines) {
    return lines.stream()
            .anyMatch(line -> line.matches("\\s*(token\\.api|s3\\.main\\.id)\\s*[=:].*"))
        || lines.stream().allMatch(line -> line.matches("\\s*(#.*|port\\s*[=:]\\s*\\d+\\s*)?"));
  }

  private void require(String name, String fresh) {
    values.putIfAbsent(name, fresh);
    if (!values.getProperty(name).matches("[A-Za-z0-9_-]{8,128}")) {
      throw damaged(name + " must have 8 to 128 letters, digits, - and _");
    }
  }

  private UsageException damaged(String problem) {
    return new UsageException(
        FILE.file().in(home) + ": " + problem,
        "correct that line, or remove it to get a new value");
  }

  private static String random(int bytes) {
    byte[] secret = new byte[bytes];
    new SecureRandom().nextBytes(secret);
    return HexFormat.of().formatHex(secret);
  }

  /** 0 before the first start. */
  int port() {
    return Integer.parseInt(values.getProperty("port", "0"));
  }

  AccessKey pair(String name) {
    return new AccessKey(
        values.getProperty("s3." + name + ".id"),
        values.getProperty("s3." + name + ".secret"),
        name.equals("reader"));
  }

  public String token(String name) {
    return values.getProperty("token." + name);
  }

  /** The name of the token that a request carries; empty if it has none of them. */
  String tokenOf(Exchange exchange) {
    String sent = exchange.header("authorization").replaceFirst("(?i)^Bearer +", "");
    return TOKENS.stream()
        .filter(name -> SignatureV4.same(token(name), sent))
        .findFirst()
        .orElse("");
  }

  void save(int port) throws IOException {
    values.setProperty("port", Integer.toString(port));
    if (!values.equals(saved)) {
      FILE.write(
          home,
          new TreeMap<>(values)
              .entrySet().stream().map(line -> line.getKey() + "=" + line.getValue()).toList());
    }
  }
}
