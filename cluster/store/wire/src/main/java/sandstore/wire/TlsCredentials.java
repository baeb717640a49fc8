package sandstore.wire;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Set;

/**
 * The PEM files with which a process proves its identity and verifies others. {@code lab certs}
 * creates them.
 *
 * @param certificate the certificate for the name of the process
 * @param key its private key: unencrypted PKCS #8, readable only by the owner
 * @param authority the certificate of the authority that signed all certificates
 */
public record TlsCredentials(Path certificate, Path key, Path authority) {
  private static final String AUTHORITY = "authority";

  /** Returns the files of a node or of the lab in a folder that {@code lab certs} wrote. */
  public static TlsCredentials in(Path folder, NodeId name) {
    return new TlsCredentials(
        certificate(folder, name.name()), key(folder, name.name()), authority(folder));
  }

  public static Path authority(Path folder) {
    return certificate(folder, AUTHORITY);
  }

  public static Path authorityKey(Path folder) {
    return key(folder, AUTHORITY);
  }

  private static Path certificate(Path folder, String name) {
    return folder.resolve(name + ".pem");
  }

  private static Path key(Path folder, String name) {
    return folder.resolve(name + ".key");
  }

  /**
   * Returns the moment at which the certificate expires.
   *
   * @throws IOException if it is missing or damaged
   */
  public Instant expiry() throws IOException {
    return readCertificate().getNotAfter().toInstant();
  }

  /**
   * Reads the certificate, without checking it.
   *
   * @throws IOException if it is missing or damaged
   */
  public X509Certificate readCertificate() throws IOException {
    return read(certificate);
  }

  /**
   * Checks the files early. Otherwise a problem would show only as failed connections.
   *
   * @throws IOException if a file is missing, not private, expired, or from another authority
   */
  public void check() throws IOException {
    X509Certificate own = read(certificate);
    X509Certificate signer = read(authority);
    try {
      own.verify(signer.getPublicKey());
      own.checkValidity();
    } catch (CertificateExpiredException e) {
      throw new IOException(
          certificate + " expired at " + expiry() + "; certs DIR --renew NAME renews it", e);
    } catch (GeneralSecurityException e) {
      throw new IOException(
          certificate + " is not valid, or not signed by " + authority + ": " + e.getMessage(), e);
    }
    if (!Files.isReadable(key)) {
      throw new IOException(key + " cannot be read");
    }
    PosixFileAttributeView modes = Files.getFileAttributeView(key, PosixFileAttributeView.class);
    if (modes != null && !isPrivate(modes.readAttributes())) {
      throw new IOException(key + " can be read by others: chmod 600 " + key);
    }
  }

  /**
   * A platform such as Kubernetes mounts a key as root, read-only, for the group of the process.
   */
  private static boolean isPrivate(PosixFileAttributes file) {
    Set<PosixFilePermission> mode = file.permissions();
    boolean mounted =
        file.owner().getName().matches("root|0")
            && mode.equals(Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.GROUP_READ));
    return mounted
        || Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE)
            .containsAll(mode);
  }

  private static X509Certificate read(Path file) throws IOException {
    if (!Files.isReadable(file)) {
      throw new IOException(file + " cannot be read; lab certs DIR makes certificates");
    }
    try (InputStream in = Files.newInputStream(file)) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    } catch (GeneralSecurityException e) {
      throw new IOException(file + " is not a certificate: " + e.getMessage(), e);
    }
  }
}
