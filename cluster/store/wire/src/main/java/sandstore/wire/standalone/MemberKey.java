// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.standalone;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import sandstore.wire.TlsCredentials;
import sandstore.wire.settings.NodeSettings;

/**
 * Records in a node's data with which key the node was a member. {@code lab deploy} gives a new key
 * to each node that it adds, and a renewal does not change the key. So a removed node can
 * distinguish a restart, after which it must stay out, from a new deployment, after which it must
 * join again.
 */
public final class MemberKey {
  private final Path data;
  private final Path file;
  private final X509Certificate certificate;

  /**
   * Reads the node's present certificate.
   *
   * @throws IOException if it is missing or damaged
   */
  public MemberKey(Path data, TlsCredentials credentials) throws IOException {
    this.data = data;
    this.file = data.resolve("member-key");
    this.certificate = credentials.readCertificate();
  }

  private String fingerprint() {
    return Hashing.sha256().hashBytes(certificate.getPublicKey().getEncoded()) + "\n";
  }

  /** Records the present key. Call it when the node is a working member. */
  public void record() throws IOException {
    Path next = Files.writeString(data.resolve("member-key.next"), fingerprint());
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }

  /**
   * Whether the data was used with another key. Older releases recorded no key; then it counts
   * whether the certificate became valid after the node's removal.
   */
  public boolean isReplaced() throws IOException {
    if (Files.exists(file) && Files.size(file) > 0) {
      return !Files.readString(file, StandardCharsets.ISO_8859_1).equals(fingerprint());
    }
    Path retired = data.resolve(NodeSettings.RETIRED_FILE);
    return Files.exists(retired)
        && certificate
            .getNotBefore()
            .toInstant()
            .isAfter(Files.getLastModifiedTime(retired).toInstant());
  }
}
