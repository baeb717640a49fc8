package sandstore.lab.certificates;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.bc.BcX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.process.LabHome;
import sandstore.lab.written.WrittenFiles;
import sandstore.wire.NodeId;
import sandstore.wire.TlsCredentials;

/** Signs certificates. Its key, its own certificate and the issued ones are files in one folder. */
public final class CertificateAuthority {
  private static final String SIGNATURE = "SHA256withECDSA";
  private static final String CURVE = "secp256r1";
  private static final int SERIAL_BITS = 120;
  private static final Pattern CERTIFICATE_FILE = Pattern.compile("([a-z][a-z0-9-]*)\\.pem");
  private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3650);

  /** Validity starts this much earlier, because clocks differ. */
  private static final Duration CLOCK_SKEW = Duration.ofHours(1);

  /** Replaces a key that an interrupted attempt has left. A folder of keys has no home. */
  private static final OutputKind NEW_KEY = OutputKind.of("certs", WrittenFiles.WITHOUT_HOME);

  private final Path folder;
  private final X509Certificate certificate;
  private final PrivateKey key;

  private CertificateAuthority(Path folder, X509Certificate certificate, PrivateKey key) {
    this.folder = folder;
    this.certificate = certificate;
    this.key = key;
  }

  /** Whether the folder has the authority's key or certificate. */
  public static boolean exists(Path folder) {
    return Files.exists(TlsCredentials.authority(folder))
        || Files.exists(TlsCredentials.authorityKey(folder));
  }

  /**
   * Reads an existing authority.
   *
   * @throws IOException if a file is missing or damaged
   */
  public static CertificateAuthority open(Path folder) throws IOException {
    return new CertificateAuthority(
        folder,
        PemFiles.certificate(TlsCredentials.authority(folder)),
        PemFiles.key(TlsCredentials.authorityKey(folder)));
  }

  /** Creates an authority. A missing folder is created for its owner only. */
  public static CertificateAuthority create(Path folder) throws IOException {
    LabHome.makeFolder(folder.toAbsolutePath());
    KeyPair pair = pair();
    X500Name name = new X500Name("CN=Sandstore Lab authority " + serial().toString(36));
    X509Certificate own =
        sign(
            name,
            pair.getPrivate(),
            name,
            pair.getPublic(),
            AUTHORITY_VALIDITY,
            CertificateAuthority::addAuthorityExtensions);
    PemFiles.write(
        OutputFile.of(TlsCredentials.authorityKey(folder), OutputKind.NONE), pair.getPrivate());
    PemFiles.write(OutputFile.of(TlsCredentials.authority(folder), OutputKind.NONE), own);
    return new CertificateAuthority(folder, own, pair.getPrivate());
  }

  /** Whether there is a certificate of this authority for this name already. */
  public boolean has(NodeId name) {
    return hasIssued(TlsCredentials.in(folder, name).certificate());
  }

  private boolean hasIssued(Path file) {
    try {
      return Files.isRegularFile(file)
          && PemFiles.certificate(file)
              .getIssuerX500Principal()
              .equals(certificate.getSubjectX500Principal());
    } catch (IOException noCertificate) {
      return false;
    }
  }

  /**
   * Checks that no file of the user has the name of a new key or certificate. A key of the lab
   * without a certificate is left from an interrupted attempt.
   *
   * @throws UsageException if one has
   */
  public static void requireFree(Path folder, NodeId name) throws IOException {
    TlsCredentials files = TlsCredentials.in(folder, name);
    if (Files.isDirectory(folder)) {
      var unusedKey = OutputFile.of(files.key(), exists(folder) ? NEW_KEY : OutputKind.NONE);
      var unusedCertificate = OutputFile.of(files.certificate(), OutputKind.NONE);
    }
  }

  /**
   * Checks a certificate before it is replaced. The signature proves that the lab wrote it.
   *
   * @throws UsageException if the file exists with any other bytes
   */
  public void requireUnedited(Path file) throws IOException {
    var _ = OutputFile.of(file, OutputKind.NONE.orAnyIf(isUnedited(file)));
  }

  private boolean isUnedited(Path file) {
    try {
      if (!Files.isRegularFile(file)) {
        return false;
      }
      X509Certificate issued = PemFiles.certificate(file);
      issued.verify(certificate.getPublicKey());
      return PemFiles.hasOnly(file, issued);
    } catch (IOException | GeneralSecurityException notIssued) {
      return false;
    }
  }

  /**
   * Creates a key and a certificate. Nodes may act as server and client, other names only as
   * client. It replaces existing files; see {@link #requireFree}.
   */
  public void issue(NodeId name, Duration validity) throws IOException {
    KeyPair pair = pair();
    X509Certificate issued = signPeer(name, pair.getPublic(), validity);
    TlsCredentials credentials = TlsCredentials.in(folder, name);
    PemFiles.write(OutputFile.of(credentials.key(), NEW_KEY.orAnyIf(true)), pair.getPrivate());
    PemFiles.write(OutputFile.replacing(credentials.certificate()), issued);
  }

  /** The names that have a certificate of this authority, in alphabetical order. */
  public List<NodeId> owners() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> !file.equals(TlsCredentials.authority(folder)) && hasIssued(file))
          .map(file -> CERTIFICATE_FILE.matcher(String.valueOf(file.getFileName())))
          .filter(Matcher::matches)
          .map(name -> name.group(1))
          .sorted()
          .map(NodeId::new)
          .toList();
    }
  }

  /**
   * Replaces certificates with ones that are valid from now. The keys stay, so a crash cannot part
   * a certificate from its key.
   *
   * @throws IOException if a certificate is missing or damaged, and then none is replaced; or if
   *     one cannot be written, and then those before it are replaced
   */
  public void renew(List<NodeId> names, Duration validity) throws IOException {
    Map<Path, X509Certificate> renewed = new LinkedHashMap<>();
    for (NodeId name : names) {
      Path file = TlsCredentials.in(folder, name).certificate();
      renewed.put(file, signPeer(name, PemFiles.certificate(file).getPublicKey(), validity));
    }
    for (var each : renewed.entrySet()) {
      PemFiles.write(OutputFile.replacing(each.getKey()), each.getValue());
    }
  }

  private X509Certificate signPeer(NodeId name, PublicKey own, Duration validity)
      throws IOException {
    X500Name issuer = new X500Name(certificate.getSubjectX500Principal().getName());
    X500Name subject = new X500Name("CN=" + name);
    return sign(issuer, key, subject, own, validity, builder -> addPeerExtensions(builder, name));
  }

  /**
   * Makes a key and a certificate for an HTTPS server, in memory. As a client, the context trusts
   * this authority.
   *
   * @param hosts names and addresses; each name also covers its subdomains
   */
  public SSLContext serverContext(List<String> hosts) throws IOException {
    KeyPair pair = pair();
    return context(
        pair.getPrivate(), signServer(pair.getPublic(), hosts, Duration.ofDays(365)), certificate);
  }

  /**
   * Like {@link #serverContext(List)}, from the files that {@link #issueServer} wrote. It needs no
   * key of the authority.
   */
  public static SSLContext loadServerContext(TlsCredentials files) throws IOException {
    files.check();
    return context(
        PemFiles.key(files.key()),
        PemFiles.certificate(files.certificate()),
        PemFiles.certificate(files.authority()));
  }

  /** The names and addresses in a server's certificate, without those for subdomains. */
  public static List<String> hosts(TlsCredentials files) throws IOException {
    try {
      Collection<List<?>> names =
          PemFiles.certificate(files.certificate()).getSubjectAlternativeNames();
      return Stream.ofNullable(names)
          .flatMap(Collection::stream)
          .map(name -> String.valueOf(name.get(1)))
          .filter(name -> !name.startsWith("*"))
          .toList();
    } catch (GeneralSecurityException e) {
      throw new IOException(files.certificate() + " is damaged", e);
    }
  }

  /**
   * Writes a certificate for an HTTPS server. An existing one is replaced, and keeps its key; see
   * {@link #requireUnedited}.
   */
  public void issueServer(TlsCredentials files, List<String> hosts, Duration validity)
      throws IOException {
    PublicKey own;
    OutputFile certificateFile = OutputFile.replacing(files.certificate());
    if (Files.exists(files.certificate())) {
      own = PemFiles.certificate(files.certificate()).getPublicKey();
    } else {
      KeyPair pair = pair();
      PemFiles.write(OutputFile.of(files.key(), NEW_KEY), pair.getPrivate());
      own = pair.getPublic();
    }
    PemFiles.write(certificateFile, signServer(own, hosts, validity));
  }

  private X509Certificate signServer(PublicKey own, List<String> hosts, Duration validity)
      throws IOException {
    X500Name issuer = new X500Name(certificate.getSubjectX500Principal().getName());
    return sign(
        issuer,
        key,
        new X500Name("CN=Sandstore Lab server"),
        own,
        validity,
        builder -> addServerExtensions(builder, hosts));
  }

  private static SSLContext context(
      PrivateKey own, X509Certificate issued, X509Certificate certificate) throws IOException {
    try {
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      store.setKeyEntry("server", own, new char[0], new X509Certificate[] {issued, certificate});
      store.setCertificateEntry("authority", certificate);
      var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      keys.init(store, new char[0]);
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("the server's certificate cannot be used: " + e, e);
    }
  }

  private void addServerExtensions(X509v3CertificateBuilder builder, List<String> hosts)
      throws IOException {
    List<GeneralName> names = new ArrayList<>();
    for (String host : hosts) {
      if (InetAddresses.isUriInetAddress(host)) {
        names.add(
            new GeneralName(
                GeneralName.iPAddress, InetAddresses.forUriString(host).getHostAddress()));
      } else {
        names.add(new GeneralName(GeneralName.dNSName, host));
        names.add(new GeneralName(GeneralName.dNSName, "*." + host));
      }
    }
    var signer = SubjectPublicKeyInfo.getInstance(certificate.getPublicKey().getEncoded());
    builder.addExtension(
        Extension.authorityKeyIdentifier,
        false,
        new BcX509ExtensionUtils().createAuthorityKeyIdentifier(signer));
    builder.addExtension(
        Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
    builder.addExtension(
        Extension.subjectAlternativeName,
        false,
        new GeneralNames(names.toArray(GeneralName[]::new)));
  }

  private interface Extensions {
    void addTo(X509v3CertificateBuilder builder) throws IOException;
  }

  private static void addAuthorityExtensions(X509v3CertificateBuilder builder) throws IOException {
    builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
    builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
  }

  private static void addPeerExtensions(X509v3CertificateBuilder builder, NodeId name)
      throws IOException {
    KeyPurposeId[] purposes =
        name.isNode()
            ? new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth}
            : new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth};
    builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
    builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
    builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
    var names = new GeneralNames(new GeneralName(GeneralName.dNSName, name.name()));
    builder.addExtension(Extension.subjectAlternativeName, false, names);
  }

  private static X509Certificate sign(
      X500Name issuer,
      PrivateKey signing,
      X500Name subject,
      PublicKey own,
      Duration validity,
      Extensions extensions)
      throws IOException {
    Instant now = Instant.now();
    Date from = Date.from(now.minus(CLOCK_SKEW));
    Date until = Date.from(now.plus(validity));
    var builder = new JcaX509v3CertificateBuilder(issuer, serial(), from, until, subject, own);
    try {
      var keyId = new JcaX509ExtensionUtils().createSubjectKeyIdentifier(own);
      builder.addExtension(Extension.subjectKeyIdentifier, false, keyId);
      extensions.addTo(builder);
      return new JcaX509CertificateConverter()
          .getCertificate(builder.build(new JcaContentSignerBuilder(SIGNATURE).build(signing)));
    } catch (GeneralSecurityException | OperatorCreationException e) {
      throw new IOException("a certificate for " + subject + " cannot be made: " + e, e);
    }
  }

  private static KeyPair pair() throws IOException {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec(CURVE));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IOException("a key cannot be made: " + e, e);
    }
  }

  private static BigInteger serial() {
    return new BigInteger(SERIAL_BITS, new SecureRandom()).setBit(SERIAL_BITS);
  }
}
