package sandstore.gateway.auth;

import com.google.common.base.CharMatcher;
import com.google.common.base.Joiner;
import com.google.common.base.Strings;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import sandstore.gateway.http.UriText;
import sandstore.gateway.protocol.ChecksumAlgorithm;

/** Computes the signatures of one request. */
public final class SignatureV4 {
  public static final String UNSIGNED = "UNSIGNED-PAYLOAD";
  public static final String REGION = "us-east-1";
  static final String ALGORITHM = "AWS4-HMAC-SHA256";
  static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final ThreadLocal<MessageDigest> SHA256 =
      ThreadLocal.withInitial(ChecksumAlgorithm.SHA256::begin);
  private static final CharMatcher BLANK = CharMatcher.anyOf(" \t");
  static final String EMPTY_HASH = hash("");

  /** A signing key stays the same for a day. */
  private static final LoadingCache<List<String>, HashFunction> KEYS =
      CacheBuilder.newBuilder().maximumSize(32).build(CacheLoader.from(SignatureV4::deriveKey));

  private final HashFunction mac;
  private final String time;
  private final String scope;

  /**
   * @param scope {@code DAY/REGION/s3/aws4_request}
   */
  SignatureV4(String secret, String time, String scope) {
    this.time = time;
    this.scope = scope;
    mac = KEYS.getUnchecked(List.of(secret, scope));
  }

  private static HashFunction deriveKey(List<String> secretAndScope) {
    HashFunction key = Hashing.hmacSha256(bytes("AWS4" + secretAndScope.get(0)));
    for (String part : secretAndScope.get(1).split("/", -1)) {
      key = Hashing.hmacSha256(key.hashBytes(bytes(part)).asBytes());
    }
    return key;
  }

  /**
   * Signs a request as a client does, and returns all its headers. The payload is unsigned unless
   * {@code x-amz-content-sha256} is given.
   *
   * @param given headers with names in lower case
   */
  public static Map<String, String> signedHeaders(
      AccessKey key, String method, URI address, Map<String, String> given, Instant now) {
    String time = TIME.format(now);
    String scope = scope(time);
    Map<String, String> headers = new TreeMap<>(given);
    headers.put("host", address.getRawAuthority());
    headers.put("x-amz-date", time);
    String payload = headers.computeIfAbsent("x-amz-content-sha256", name -> UNSIGNED);
    List<String> names = List.copyOf(headers.keySet());
    String target =
        address.getRawPath()
            + "\n"
            + canonicalQuery(UriText.query(Strings.nullToEmpty(address.getRawQuery())));
    String signature =
        new SignatureV4(key.secret(), time, scope)
            .ofRequest(method, target, names, headers, payload);
    headers.put(
        "authorization",
        ALGORITHM
            + " Credential="
            + key.id()
            + "/"
            + scope
            + ", SignedHeaders="
            + String.join(";", names)
            + ", Signature="
            + signature);
    return headers;
  }

  /** The scope of a signature that a client makes at this time. */
  static String scope(String time) {
    return time.substring(0, 8) + "/" + REGION + "/s3/aws4_request";
  }

  static String canonicalQuery(Map<String, String> query) {
    Map<String, String> sorted = new TreeMap<>();
    query.forEach((name, value) -> sorted.put(UriText.encode(name), UriText.encode(value)));
    sorted.remove("X-Amz-Signature");
    return Joiner.on('&').withKeyValueSeparator('=').join(sorted);
  }

  /**
   * @param target the path, a line break, and the query
   */
  String ofRequest(
      String method,
      String target,
      List<String> signed,
      Map<String, String> headers,
      String payloadHash) {
    StringBuilder lines = new StringBuilder();
    for (String name : signed) {
      lines
          .append(name)
          .append(':')
          .append(BLANK.trimAndCollapseFrom(headers.getOrDefault(name, ""), ' '))
          .append('\n');
    }
    return sign(
        "", hash(String.join("\n", method, target, lines, String.join(";", signed), payloadHash)));
  }

  /** Signs the policy of a form, as it is sent. */
  String ofPolicy(String base64) {
    return mac.hashBytes(bytes(base64)).toString();
  }

  String ofChunk(String previous, byte[] sha256) {
    return sign("-PAYLOAD", previous + "\n" + EMPTY_HASH + "\n" + HexFormat.of().formatHex(sha256));
  }

  String ofTrailer(String previous, String trailer) {
    return sign("-TRAILER", previous + "\n" + hash(trailer));
  }

  private String sign(String kind, String text) {
    return mac.hashBytes(bytes(String.join("\n", ALGORITHM + kind, time, scope, text))).toString();
  }

  /** Compares secrets in a time that does not depend on where they differ. */
  public static boolean same(String expected, String given) {
    return MessageDigest.isEqual(bytes(expected), bytes(given));
  }

  private static String hash(String text) {
    return hash(bytes(text));
  }

  /** SHA-256 in hexadecimal. */
  public static String hash(byte[] bytes) {
    return HexFormat.of().formatHex(SHA256.get().digest(bytes));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
