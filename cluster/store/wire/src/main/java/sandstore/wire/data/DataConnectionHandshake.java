package sandstore.wire.data;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import sandstore.wire.data.DataConnection.StallPolicy;

/**
 * The first message on a data connection: {@link #MAGIC}, the token, the server's name and the
 * caller's name. The server replies with the id of the connection. If a part is wrong, it closes
 * the connection without a reply.
 *
 * @param token 64 hexadecimal digits
 */
public record DataConnectionHandshake(String token, String to, String from) {
  /** The byte before the TLS handshake of a data connection. No TLS record begins with it. */
  public static final byte TLS_MARK = 'S';

  private static final int MAGIC = 0x53_4C_43_31; // SLC1
  private static final int TOKEN_BYTES = 64;
  private static final int MAX_NAME_BYTES = 255;

  /** Performs the caller's side of the handshake. */
  void send(DataConnection connection, StallPolicy limit) throws IOException {
    var message = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(message);
    out.writeInt(MAGIC);
    out.write(token.getBytes(StandardCharsets.US_ASCII));
    writeName(out, to);
    writeName(out, from);
    requireInTime(connection.write(ByteBuffer.wrap(message.toByteArray()), limit));
    connection.identify(to, read(connection, Long.BYTES, limit).getLong());
  }

  private static void writeName(DataOutputStream out, String name) throws IOException {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    if (bytes.length > MAX_NAME_BYTES) {
      throw new IOException("the name is too long: " + bytes.length + " bytes");
    }
    out.writeByte(bytes.length);
    out.write(bytes);
  }

  /**
   * Reads the caller's message.
   *
   * @throws IOException if the connection does not start with a handshake in time
   */
  public static DataConnectionHandshake receive(DataConnection connection, StallPolicy limit)
      throws IOException {
    if (read(connection, Integer.BYTES, limit).getInt() != MAGIC) {
      throw new IOException("not a data connection");
    }
    String token = StandardCharsets.UTF_8.decode(read(connection, TOKEN_BYTES, limit)).toString();
    return new DataConnectionHandshake(
        token, readName(connection, limit), readName(connection, limit));
  }

  private static String readName(DataConnection connection, StallPolicy limit) throws IOException {
    int length = Byte.toUnsignedInt(read(connection, 1, limit).get());
    return StandardCharsets.UTF_8.decode(read(connection, length, limit)).toString();
  }

  private static ByteBuffer read(DataConnection connection, int length, StallPolicy limit)
      throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    requireInTime(connection.read(bytes, limit));
    return bytes.flip();
  }

  private static void requireInTime(boolean inTime) throws IOException {
    if (!inTime) {
      throw new SocketTimeoutException("the handshake took too long");
    }
  }
}
