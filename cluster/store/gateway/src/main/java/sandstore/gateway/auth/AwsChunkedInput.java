package sandstore.gateway.auth;

import com.google.common.base.Joiner;
import com.google.common.base.Strings;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import sandstore.gateway.http.BulkInput;
import sandstore.gateway.protocol.ChecksumAlgorithm;
import sandstore.gateway.protocol.S3Error;

/**
 * Decodes the content encoding {@code aws-chunked}. It verifies the signature of a chunk after its
 * bytes, so they count only if the stream ends without an error.
 */
final class AwsChunkedInput extends BulkInput {
  private static final int MAX_LINE_BYTES = 256;
  private static final int MAX_TRAILER_BYTES = 1024;
  private static final Pattern HEADER =
      Pattern.compile("([0-9a-fA-F]{1,15})(?:;chunk-signature=([0-9a-f]*))?");

  private final InputStream in;
  private final @Nullable SignatureV4 signer;
  private final MessageDigest sha256 = ChecksumAlgorithm.SHA256.begin();
  private final Map<String, String> trailers;
  private String previous;
  private String signature = "";
  private long left;
  private boolean ended;

  /**
   * @param signer null if the chunks have no signatures
   * @param seed the signature of the request
   * @param trailers gets the trailing headers at the end
   */
  AwsChunkedInput(
      InputStream in, @Nullable SignatureV4 signer, String seed, Map<String, String> trailers) {
    this.in = new BufferedInputStream(in, MAX_LINE_BYTES);
    this.signer = signer;
    this.previous = seed;
    this.trailers = trailers;
  }

  @Override
  public int read(byte[] to, int offset, int length) throws IOException {
    if (left == 0 && !ended) {
      beginChunk();
    }
    if (ended) {
      return -1;
    }
    int n = in.read(to, offset, (int) Math.min(length, left));
    if (n < 0) {
      throw new EOFException();
    }
    if (signer != null) {
      sha256.update(to, offset, n);
    }
    left -= n;
    if (left == 0) {
      S3Error.INCOMPLETE_BODY.unless(line().isEmpty(), "A chunk is longer than its declared size.");
      verifyChunk();
    }
    return n;
  }

  private void beginChunk() throws IOException {
    Matcher header = HEADER.matcher(line());
    S3Error.INCOMPLETE_BODY.unless(header.matches(), "A chunk must begin with its size.");
    left = Long.parseLong(header.group(1), 16);
    signature = Strings.nullToEmpty(header.group(2));
    if (left == 0) {
      verifyChunk();
      readTrailers();
      ended = true;
    }
  }

  private void verifyChunk() {
    if (signer != null) {
      previous = signer.ofChunk(previous, sha256.digest());
      S3Error.SIGNATURE_DOES_NOT_MATCH.unless(
          SignatureV4.same(previous, signature),
          "The signature of a chunk is wrong. Nothing was stored.");
    }
  }

  private void readTrailers() throws IOException {
    String text = new String(in.readNBytes(MAX_TRAILER_BYTES), StandardCharsets.ISO_8859_1);
    for (String line : text.lines().filter(l -> !l.isEmpty()).toList()) {
      String[] parts = line.split(":", 2);
      S3Error.MALFORMED_TRAILER_ERROR.unless(
          parts.length == 2 && text.length() < MAX_TRAILER_BYTES,
          "A trailer must be a short NAME:VALUE.");
      trailers.put(parts[0].toLowerCase(Locale.ROOT), parts[1].strip());
    }
    String given = Strings.nullToEmpty(trailers.remove("x-amz-trailer-signature"));
    if (signer != null && !trailers.isEmpty()) {
      String lines = Joiner.on('\n').withKeyValueSeparator(':').join(trailers) + "\n";
      S3Error.SIGNATURE_DOES_NOT_MATCH.unless(
          SignatureV4.same(signer.ofTrailer(previous, lines), given),
          "The signature of the trailer is wrong. Nothing was stored.");
    }
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int c = in.read(); c != '\n'; c = in.read()) {
      if (c < 0 || line.length() > MAX_LINE_BYTES) {
        throw new EOFException();
      }
      line.append((char) c);
    }
    return line.toString().strip();
  }
}
