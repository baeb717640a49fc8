package sandstore.gateway.auth;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.http.UriText;
import sandstore.gateway.protocol.S3Error;

/** A request whose signature is right. Its body is not verified yet: see {@link Payload}. */
public final class SignedRequest {
  private static final int MAX_UNANNOUNCED_BYTES = 1 << 20;

  final Exchange exchange;
  final Credential credential;
  final SignatureV4 signer;
  final String payloadHash;

  /** The headers, and the checksums in a presigned address. */
  final Map<String, String> declared = new TreeMap<>();

  InputStream body;

  /** The announced bytes of {@link #body}; -1 if unknown. */
  final long length;

  String contentHash = "";
  private final AccessKey key;
  private final String canonicalTarget;

  /**
   * Verifies the signature. Any region is accepted.
   *
   * @throws sandstore.gateway.protocol.S3Exception with the reason for the refusal
   */
  public SignedRequest(
      Exchange exchange, Map<String, String> query, List<AccessKey> keys, Instant now)
      throws IOException {
    this.exchange = exchange;
    credential = Credential.of(exchange, query, now);
    key = find(keys, credential);
    signer = new SignatureV4(key.secret(), credential.time(), credential.scope());
    canonicalTarget =
        UriText.encodePath(UriText.decode(exchange.rawPath()))
            + "\n"
            + SignatureV4.canonicalQuery(query);
    body = exchange.body();
    length = exchange.length();
    query.forEach((name, value) -> declared.put(name.toLowerCase(Locale.ROOT), value));
    // The SDK for JavaScript presigns every put with the checksum of an empty body.
    declared.remove("x-amz-checksum-crc32", "AAAAAA==");
    declared.putAll(exchange.headers());
    String announced =
        exchange
            .headers()
            .getOrDefault("x-amz-content-sha256", query.getOrDefault("X-Amz-Content-Sha256", ""));
    payloadHash = announced.isEmpty() ? SignatureV4.UNSIGNED : announced;
    boolean right =
        signs(payloadHash)
            || (credential.presigned()
                ? signs(SignatureV4.UNSIGNED)
                : announced.isEmpty() && signsLikeCurl());
    S3Error.SIGNATURE_DOES_NOT_MATCH.unless(right, "The signature is wrong. Check the secret key.");
    for (String name : exchange.headers().keySet()) {
      if (name.startsWith("x-amz-")
          && !name.equals("x-amz-content-sha256")
          && !credential.signedHeaders().contains(name)) {
        throw S3Error.ACCESS_DENIED.because("The header " + name + " is not signed.");
      }
    }
  }

  /**
   * Verifies the signature and the policy of a form. The file is then the body.
   *
   * @param fields with the bucket, and with the file's name in the key
   * @throws sandstore.gateway.protocol.S3Exception with the reason for the refusal
   */
  public SignedRequest(
      Exchange exchange,
      Map<String, String> fields,
      InputStream file,
      List<AccessKey> keys,
      Instant now) {
    this.exchange = exchange;
    credential = Credential.inForm(fields);
    key = find(keys, credential);
    signer = new SignatureV4(key.secret(), credential.time(), credential.scope());
    S3Error.SIGNATURE_DOES_NOT_MATCH.unless(
        SignatureV4.same(
            signer.ofPolicy(fields.getOrDefault("policy", "")), credential.signature()),
        "The signature is wrong. Check the secret key.");
    body = new FormPolicy(fields, now).limit(file);
    length = -1;
    canonicalTarget = "";
    payloadHash = SignatureV4.UNSIGNED;
    declared.putAll(fields);
  }

  private static AccessKey find(List<AccessKey> keys, Credential credential) {
    return keys.stream()
        .filter(k -> k.id().equals(credential.keyId()))
        .findFirst()
        .orElseThrow(
            () -> S3Error.INVALID_ACCESS_KEY_ID.because("This lab has no such access key."));
  }

  /** Some clients sign the target as they send it, and not its canonical form. */
  private boolean signs(String hash) {
    String query = canonicalTarget.substring(canonicalTarget.indexOf('\n'));
    return signs(canonicalTarget, hash)
        || signs(exchange.rawPath() + query, hash)
        || signs(exchange.rawPath() + "\n" + exchange.rawQuery(), hash);
  }

  private boolean signs(String target, String hash) {
    return SignatureV4.same(
        signer.ofRequest(
            exchange.method(), target, credential.signedHeaders(), exchange.headers(), hash),
        credential.signature());
  }

  /**
   * curl 7 announces no hash. It signs the hash of --data, and for --upload-file the hash of
   * nothing.
   */
  private boolean signsLikeCurl() throws IOException {
    if (signs(SignatureV4.EMPTY_HASH)) {
      return true;
    }
    if (exchange.length() < 0 || exchange.length() > MAX_UNANNOUNCED_BYTES) {
      return false;
    }
    byte[] bytes = body.readAllBytes();
    body = new ByteArrayInputStream(bytes);
    return signs(SignatureV4.hash(bytes));
  }

  public AccessKey key() {
    return key;
  }

  /** The SHA-256 of the decoded body, in hex; empty until a {@link Payload} has verified it. */
  public String contentHash() {
    return contentHash;
  }
}
