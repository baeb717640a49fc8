package sandstore.wire.transport;

import io.grpc.Metadata;
import io.grpc.Metadata.Key;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** The gRPC headers and trailers that Sandstore adds to calls. */
public final class Headers {
  public static final Key<String> FROM = Key.of("sandstore-from", new NameEncoding());
  public static final Key<String> TO = Key.of("sandstore-to", new NameEncoding());
  public static final Key<String> RPC_ID = ascii("sandstore-rpc");
  public static final Key<String> TOKEN = ascii("sandstore-token");

  /** Request header: the remaining time of the call, in nanoseconds of cluster time. */
  public static final Key<String> TIMEOUT = ascii("sandstore-timeout");

  /** Request header: the caller pauses its timeout while the reply is held. */
  public static final Key<String> PAUSES_TIMEOUT = ascii("sandstore-patient");

  /** On a multiplexed stream: this end accepts several requests or replies in one message. */
  public static final Key<String> BATCHES = ascii("sandstore-batches");

  /** On a multiplexed stream: the server lets the messages move to a data connection. */
  public static final Key<String> SOCKETS = ascii("sandstore-sockets");

  /** On a multiplexed stream: the server accepts calls with several requests. */
  public static final Key<String> STREAMS = ascii("sandstore-streams");

  /** Reply header: the server holds the reply. */
  public static final Key<String> HELD = ascii("sandstore-held");

  /** Trailer: the lab dropped the held reply. The caller's timeout starts now. */
  public static final Key<String> DROPPED = ascii("sandstore-dropped");

  /** Trailer: a serialized {@code Failure}. */
  public static final Key<byte[]> FAILURE = binary("sandstore-failure-bin");

  private Headers() {}

  public static Key<String> ascii(String name) {
    return Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  public static Key<byte[]> binary(String name) {
    return Key.of(name, Metadata.BINARY_BYTE_MARSHALLER);
  }

  /** URL-encodes a name, which may be in any language. {@code node1} stays as it is. */
  private static final class NameEncoding implements Metadata.AsciiMarshaller<String> {
    /** The limit for an encoded name. Headers above 8 KiB close the connection. */
    private static final int MAX_BYTES = 1 << 10;

    private static final int ENCODED_BYTES = "%C3".length();

    @Override
    public String toAsciiString(String name) {
      return URLEncoder.encode(
          ShortText.within(MAX_BYTES, name, c -> ENCODED_BYTES * ShortText.utf8(c)),
          StandardCharsets.UTF_8);
    }

    @Override
    public String parseAsciiString(String written) {
      try {
        return URLDecoder.decode(written, StandardCharsets.UTF_8);
      } catch (IllegalArgumentException notEncoded) {
        return written;
      }
    }
  }
}
