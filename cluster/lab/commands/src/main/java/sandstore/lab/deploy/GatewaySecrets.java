// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import sandstore.wire.TlsCredentials;
import sandstore.wire.Token;
import sandstore.wire.standalone.KeyValueFile;

/**
 * The keys that programs show to {@code lab gateway}.
 *
 * @param metricsToken the bearer token for {@code /metrics}
 */
public record GatewaySecrets(String accessKey, String secretKey, String metricsToken) {
  private static final String KEY = "[A-Za-z0-9_-]{8,128}";

  /** Their file in a folder of keys. */
  public static Path file(Path keys) {
    return keys.resolve("gateway.secrets");
  }

  /** The gateway's certificate for HTTPS. Each deployment issues it again. */
  public static TlsCredentials https(Path keys) {
    return new TlsCredentials(
        keys.resolve("gateway.https.pem"),
        keys.resolve("gateway.https.key"),
        TlsCredentials.authority(keys));
  }

  /**
   * Reads the file.
   *
   * @throws IOException if it is missing or damaged
   */
  public static GatewaySecrets read(Path keys) throws IOException {
    KeyValueFile values = new KeyValueFile(file(keys));
    String example = "8 to 128 letters and digits";
    return new GatewaySecrets(
        values.text("access-key", "", KEY, example),
        values.text("secret-key", "", KEY, example),
        values.text("metrics-token", "", KEY, example));
  }

  static void createIfMissing(Path keys) throws IOException {
    if (!Files.exists(file(keys))) {
      DeployFiles.writeSecret(
          file(keys),
          "access-key = SAND%s\nsecret-key = %s\nmetrics-token = %s\n"
              .formatted(random(16).toUpperCase(Locale.ROOT), random(40), random(40)));
    }
  }

  private static String random(int digits) {
    return Token.random().hex().substring(0, digits);
  }

  /** Shows no secret. */
  @Override
  public String toString() {
    return "GatewaySecrets[" + accessKey + "]";
  }
}
