package sandstore.wire.server;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.wire.transport.Headers;
import sandstore.wire.transport.ShortText;

/**
 * Keeps the headers and trailers of all replies within the 8 KiB that gRPC accepts. A peer that
 * receives more closes the connection, with all other calls on it. So this is the outermost
 * interceptor of each server.
 *
 * <p>It cuts the middle out of a long status text. Metadata that leaves no room for a status is a
 * bug: it is dropped and logged.
 */
final class HeaderLimit implements ServerInterceptor {
  /** The default limit of gRPC, counted as HTTP/2 defines it. */
  static final int MAX_BYTES = 8 << 10;

  /** For the text of a status. */
  private static final int MAX_TEXT_BYTES = 2 << 10;

  /** HTTP/2 counts this for each header beside its name and value (RFC 9113, 6.5.2). */
  private static final int BYTES_PER_HEADER = 32;

  /** {@code :status}, {@code content-type}, {@code grpc-status}, {@code grpc-message}. */
  private static final int RESERVED_BYTES = 512;

  private static final int MAX_METADATA_BYTES = MAX_BYTES - MAX_TEXT_BYTES - RESERVED_BYTES;

  private static final Logger LOG = LoggerFactory.getLogger(HeaderLimit.class);

  @Override
  public <A, B> ServerCall.Listener<A> interceptCall(
      ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
    return next.startCall(
        new SimpleForwardingServerCall<A, B>(call) {
          @Override
          public void sendHeaders(Metadata reply) {
            super.sendHeaders(bounded(reply));
          }

          @Override
          public void close(Status status, Metadata trailers) {
            super.close(bounded(status), bounded(trailers));
          }
        },
        headers);
  }

  /** Shortens the text of a status to the limit. */
  static Status bounded(Status status) {
    String text = status.getDescription();
    return text == null
        ? status
        : status.withDescription(ShortText.within(MAX_TEXT_BYTES, text, ShortText::percentEncoded));
  }

  /** Returns the metadata, or empty metadata if it exceeds the limit. */
  static Metadata bounded(Metadata metadata) {
    int bytes = 0;
    for (String name : metadata.keys()) {
      bytes += bytes(name, metadata);
    }
    if (bytes <= MAX_METADATA_BYTES) {
      return metadata;
    }
    LOG.error("left out {} bytes of metadata: {}", bytes, metadata.keys());
    return new Metadata();
  }

  private static int bytes(String name, Metadata metadata) {
    int bytes = 0;
    if (name.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
      for (byte[] value : metadata.getAll(Headers.binary(name))) {
        bytes += BYTES_PER_HEADER + name.length() + base64(value.length);
      }
    } else {
      for (String value : metadata.getAll(Headers.ascii(name))) {
        bytes += BYTES_PER_HEADER + name.length() + value.length();
      }
    }
    return bytes;
  }

  private static int base64(int bytes) {
    return 4 * ((bytes + 2) / 3);
  }
}
