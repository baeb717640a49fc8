package sandstore.lab.certificates;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import sandstore.lab.output.OutputFile;

/** Keys and certificates as files (RFC 7468). */
final class PemFiles {
  private static final int LINE = 64;
  private static final String CERTIFICATE = "CERTIFICATE";
  private static final String KEY = "PRIVATE KEY";

  private PemFiles() {}

  /** Only the owner can read the file, from the moment it is created. */
  static void write(OutputFile file, PrivateKey key) throws IOException {
    file.withPermissions("rw-------").write(text(KEY, key.getEncoded()));
  }

  static void write(OutputFile file, X509Certificate certificate) throws IOException {
    file.write(text(certificate));
  }

  /** Whether the file has this certificate as the lab writes it, and nothing else. */
  static boolean hasOnly(Path file, X509Certificate certificate) throws IOException {
    return Files.readString(file, StandardCharsets.ISO_8859_1).equals(text(certificate));
  }

  private static String text(X509Certificate certificate) throws IOException {
    try {
      return text(CERTIFICATE, certificate.getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IOException("a certificate cannot be written: " + e, e);
    }
  }

  private static String text(String label, byte[] der) {
    String body = Base64.getMimeEncoder(LINE, new byte[] {'\n'}).encodeToString(der);
    return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
  }

  static X509Certificate certificate(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    } catch (IOException | GeneralSecurityException e) {
      throw new IOException(file + " is missing or damaged", e);
    }
  }

  static PrivateKey key(Path file) throws IOException {
    try {
      String text = Files.readString(file, StandardCharsets.US_ASCII);
      byte[] der = Base64.getMimeDecoder().decode(text.replaceAll("-----[A-Z ]+-----", ""));
      return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(der));
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException(file + " is missing or damaged", e);
    }
  }
}
