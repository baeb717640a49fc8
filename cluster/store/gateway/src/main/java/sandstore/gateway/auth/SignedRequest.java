package sandstore.gateway.auth;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.http.UriText;
import sandstore.gateway.protocol.S3Error;

/** A request whose signature is right. Its body is not verified yet: see {@link Payload}. */
public final class SignedRequest {
  private static final int MAX_UNANNOUNCED_BYTES = 1 << 20;

  final Exchange exchange;

  /** Both are null with signature version 2. */
  private @Nullable Credential credential;

  private @Nullable SignatureV4 signer;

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
   * @param subdomain the bucket in the host name; empty for path style
   * @throws sandstore.gateway.protocol.S3Exception with the reason for the refusal
   */
  public SignedRequest(
      Exchange exchange,
      String subdomain,
      Map<String, String> query,
      List<AccessKey> keys,
      Instant now)
      throws IOException {
    this.exchange = exchange;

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
    if (query.containsKey(SignatureV2.KEY_PARAMETER)) {
      key = find(keys, query.getOrDefault(SignatureV2.KEY_PARAMETER, ""));
      SignatureV2.verifyUrl(key, exchange, subdomain, query, now);
    } else {
      Credential sent = Credential.of(exchange, query, now);
      key = find(keys, sent.keyId());
      verifyVersion4(sent, !announced.isEmpty());
    }
  }

  private void verifyVersion4(Credential sent, boolean announcesHash) throws IOException {
    credential = sent;
    signer = new SignatureV4(key.secret(), sent.time(), sent.scope());
    requireMatch(
        signs(payloadHash)
            || (sent.presigned()
                ? signs(SignatureV4.UNSIGNED)
                : !announcesHash && signsLikeCurl()));

    for (String name : exchange.headers().keySet()) {
      if (name.startsWith("x-amz-")
          && !name.equals("x-amz-content-sha256")
          && !sent.signedHeaders().contains(name)) {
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
    if (fields.containsKey(SignatureV2.KEY_FIELD)) {
      key = find(keys, fields.getOrDefault(SignatureV2.KEY_FIELD, ""));
      SignatureV2.verifyForm(key, fields);
    } else {
      Credential sent = Credential.inForm(fields);
      key = find(keys, sent.keyId());
      String expected =
          new SignatureV4(key.secret(), sent.time(), sent.scope())
              .ofPolicy(fields.getOrDefault("policy", ""));
      requireMatch(SignatureV4.same(expected, sent.signature()));
    }
    body = new FormPolicy(fields, now).limit(file);
    length = -1;
    canonicalTarget = "";
    payloadHash = SignatureV4.UNSIGNED;
    declared.putAll(fields);
  }

  static void requireMatch(boolean matches) {
    S3Error.SIGNATURE_DOES_NOT_MATCH.unless(
        matches, "The signature is wrong. Check the secret key.");
  }

  /** Decodes a body whose chunks are signed. */
  InputStream signedChunks(Map<String, String> trailers) {
    if (credential == null) {
      throw S3Error.INVALID_REQUEST.because("Signed chunks need signature version 4.");
    }
    return new AwsChunkedInput(body, signer, credential.signature(), trailers);
  }

  private static AccessKey find(List<AccessKey> keys, String id) {
    return keys.stream()
        .filter(k -> k.id().equals(id))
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
    return signer != null
        && credential != null
        && SignatureV4.same(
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
