package sandstore.gateway.auth;

import com.google.common.primitives.Longs;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import sandstore.gateway.http.BulkInput;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.protocol.ChecksumAlgorithm;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.S3Exception;

/**
 * The decoded body of a request. Read it to its end, and call {@link #verify} before its bytes
 * become visible. All methods throw {@link S3Exception}.
 */
public final class Payload extends BulkInput {
  /** A list of 10,000 parts with checksums takes half of this. */
  public static final int MAX_DOCUMENT_BYTES = 4 << 20;

  private static final Pattern MD5_FORM = Pattern.compile("[A-Za-z0-9+/]{22}==");
  static final Pattern HASH_FORM = Pattern.compile("[0-9a-fA-F]{64}");

  private final SignedRequest request;
  private final Map<String, String> trailers = new TreeMap<>();
  private final MessageDigest md5 = ChecksumAlgorithm.MD5.begin();
  private final Optional<ChecksumAlgorithm> algorithm;
  private final Optional<MessageDigest> checksum;
  private final InputStream in;
  private final long length;
  private long count;

  /**
   * @param checksummed whether a checksum header is about the body
   * @param otherwise the checksum to compute if the client sends none
   */
  public Payload(
      SignedRequest request, boolean checksummed, Optional<ChecksumAlgorithm> otherwise) {
    this.request = request;
    Exchange exchange = request.exchange;
    in = decoded(request, trailers);
    length =
        in == request.body
            ? request.length
            : Objects.requireNonNullElse(
                Longs.tryParse(exchange.header("x-amz-decoded-content-length")), -1L);
    S3Error.INVALID_DIGEST.unless(
        !exchange.headers().containsKey("content-md5")
            || MD5_FORM.matcher(exchange.header("content-md5")).matches(),
        "Content-MD5 must be 16 bytes in Base64.");
    var inHeader = ChecksumAlgorithm.in(request.declared).filter(a -> checksummed);
    var inTrailer = ChecksumAlgorithm.named(exchange.header("x-amz-trailer"));
    S3Error.INVALID_REQUEST.unless(
        inHeader.isEmpty() || inTrailer.isEmpty(),
        "Send a checksum in a header or in a trailer, not both.");
    var sent = inHeader.or(() -> inTrailer);
    var named = ChecksumAlgorithm.named(exchange.header("x-amz-sdk-checksum-algorithm"));
    if (checksummed && named.isPresent()) {
      S3Error.INVALID_REQUEST.unless(
          sent.isPresent(), "The request names a checksum algorithm, but has no checksum.");
      S3Error.BAD_DIGEST.unless(
          sent.equals(named), "The request names one checksum algorithm, but uses another.");
    }
    algorithm = sent.or(() -> otherwise);
    checksum = algorithm.map(ChecksumAlgorithm::begin);
  }

  private static InputStream decoded(SignedRequest request, Map<String, String> trailers) {
    return switch (request.payloadHash) {
      case "STREAMING-AWS4-HMAC-SHA256-PAYLOAD", "STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER" ->
          request.signedChunks(trailers);
      case "STREAMING-UNSIGNED-PAYLOAD-TRAILER" ->
          new AwsChunkedInput(request.body, null, "", trailers);
      case SignatureV4.UNSIGNED -> request.body;
      default -> {
        S3Error.INVALID_ARGUMENT.unless(
            HASH_FORM.matcher(request.payloadHash).matches(),
            "x-amz-content-sha256 is neither a hash nor a known kind of payload.");
        yield request.body;
      }
    };
  }

  /** The checksum that {@link #verify} returns. */
  public Optional<ChecksumAlgorithm> algorithm() {
    return algorithm;
  }

  /** The announced bytes; negative if unknown. */
  public long length() {
    return length;
  }

  @Override
  public int read(byte[] to, int offset, int most) {
    int n;
    try {
      n = in.read(to, offset, most);
    } catch (IOException e) {
      throw unreadable(e);
    }
    count += Math.max(0, n);
    S3Error.INCOMPLETE_BODY.unless(
        length < 0 || (n < 0 ? count == length : count <= length),
        "The body does not have its announced length. Nothing was stored.");
    if (n > 0) {
      md5.update(to, offset, n);
      checksum.ifPresent(digest -> digest.update(to, offset, n));
    }
    return n;
  }

  /** The answer to a request whose body failed in this way. */
  public static S3Exception unreadable(IOException e) {
    return e instanceof SocketTimeoutException
        ? S3Error.REQUEST_TIMEOUT.because("The client stopped sending. Nothing was stored.")
        : S3Error.INCOMPLETE_BODY.because("The body ended early. Nothing was stored.");
  }

  /**
   * Compares the body with everything that the request says about it.
   *
   * @param sha256 of the body; the store computes it anyway
   * @return the headers {@code etag} and, if there is one, that of the checksum
   */
  public Map<String, String> verify(byte[] sha256) {
    Exchange exchange = request.exchange;
    S3Error.X_AMZ_CONTENT_SHA256_MISMATCH.unless(
        !HASH_FORM.matcher(request.payloadHash).matches()
            || request.payloadHash.equalsIgnoreCase(HexFormat.of().formatHex(sha256)),
        "The body does not have the signed SHA-256. Nothing was stored.");
    byte[] etag = md5.digest();
    compare("content-md5", Base64.getEncoder().encodeToString(etag));
    S3Error.MALFORMED_TRAILER_ERROR.unless(
        String.join(",", trailers.keySet()).equalsIgnoreCase(exchange.header("x-amz-trailer")),
        "The trailer is not the one that x-amz-trailer names. Nothing was stored.");
    Map<String, String> sums =
        new TreeMap<>(Map.of("etag", '"' + HexFormat.of().formatHex(etag) + '"'));
    if (algorithm.isPresent()) {
      String value = ChecksumAlgorithm.base64(checksum.orElseThrow());
      compare(algorithm.get().header(), value);
      sums.put(algorithm.get().header(), value);
    }
    request.contentHash = HexFormat.of().formatHex(sha256);
    return sums;
  }

  private void compare(String name, String computed) {
    String sent = trailers.getOrDefault(name, request.declared.getOrDefault(name, computed));
    S3Error.INVALID_REQUEST.unless(
        sent.length() == computed.length(),
        name + " must be the checksum in Base64. Nothing was stored.");
    S3Error.BAD_DIGEST.unless(
        sent.equals(computed), "The body does not match " + name + ". Nothing was stored.");
  }

  /** Reads and verifies a body of at most 4 MiB. */
  public byte[] document() throws IOException {
    byte[] bytes = readNBytes(length > MAX_DOCUMENT_BYTES ? 0 : MAX_DOCUMENT_BYTES + 1);
    S3Error.MAX_MESSAGE_LENGTH_EXCEEDED.unless(
        Math.max(length, bytes.length) <= MAX_DOCUMENT_BYTES,
        "An XML body can have at most 4 MiB.");
    verify(ChecksumAlgorithm.SHA256.begin().digest(bytes));
    return bytes;
  }
}
