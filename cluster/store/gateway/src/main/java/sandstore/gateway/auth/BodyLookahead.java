// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.auth;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;
import com.google.common.io.FileBackedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import sandstore.gateway.protocol.S3Error;
import sandstore.wire.error.ErrorText;

/**
 * Finds the hash of a request's content before its operation reads it. If the request announces no
 * hash, the body waits in memory, or above 1 MiB in a temporary file, until {@link #close}.
 */
public final class BodyLookahead implements AutoCloseable {
  private static final int MEMORY_BYTES = 1 << 20;

  /** The largest put, and room for the signatures of its chunks. */
  private static final long MAX_BYTES = 6L << 30;

  private final SignedRequest request;
  private final FileBackedOutputStream spool = new FileBackedOutputStream(MEMORY_BYTES);
  private InputStream spooled = InputStream.nullInputStream();

  public BodyLookahead(SignedRequest request) {
    this.request = request;
  }

  /**
   * The SHA-256 of the decoded body, in hex. The operation can still read the body.
   *
   * @throws sandstore.gateway.protocol.S3Exception if the body is damaged, or cannot be kept
   */
  public String contentHash() throws IOException {
    if (request.contentHash.isEmpty()) {
      if (Payload.HASH_FORM.matcher(request.payloadHash).matches()) {
        return request.payloadHash.toLowerCase(Locale.ROOT);
      }
      spoolBody();
      rewind();
      verify();
      rewind();
    }
    return request.contentHash;
  }

  /**
   * Reads the body, unless it is verified already.
   *
   * @throws sandstore.gateway.protocol.S3Exception if it does not match its hash or checksum
   */
  public void verify() throws IOException {
    if (request.contentHash.isEmpty()) {
      Payload payload = new Payload(request, true, Optional.empty());
      var hashed = new HashingInputStream(Hashing.sha256(), payload);
      hashed.transferTo(OutputStream.nullOutputStream());
      payload.verify(hashed.hash().asBytes());
    }
  }

  private void spoolBody() throws IOException {
    byte[] buffer = new byte[64 << 10];
    long total = 0;
    for (int n = request.body.read(buffer); n >= 0; n = request.body.read(buffer)) {
      total += n;
      S3Error.ENTITY_TOO_LARGE.unless(
          Math.max(total, request.exchange.length()) <= MAX_BYTES,
          "A request can have at most 5 GiB. Use a multipart upload.");
      try {
        spool.write(buffer, 0, n);
      } catch (IOException e) {
        throw S3Error.INSUFFICIENT_STORAGE.because(
            "This attempt did not happen: the server cannot write a temporary file: "
                + ErrorText.of(e));
      }
    }
  }

  private void rewind() throws IOException {
    spooled.close();
    spooled = spool.asByteSource().openBufferedStream();
    request.body = spooled;
  }

  @Override
  public void close() {
    try {
      spooled.close();
      spool.reset();
    } catch (IOException e) {
      // The operation may have succeeded, and its answer must not change.
      LoggerFactory.getLogger(BodyLookahead.class).warn("failed to delete a temporary file", e);
    }
  }
}
