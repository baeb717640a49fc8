package sandstore.wire.data;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * The first message on a data connection: {@link #MAGIC}, the token, the server's name and the
 * caller's name. The server replies with the id of the connection. If a part is wrong, it closes
 * the connection without a reply.
 *
 * @param token 64 hexadecimal digits
 */
public record DataConnectionHandshake(String token, String to, String from) {
  private static final int MAGIC = 0x53_4C_43_31; // SLC1
  private static final int TOKEN_BYTES = 64;
  private static final int MAX_NAME_BYTES = 255;

  void send(OutputStream stream) throws IOException {
    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(stream));
    out.writeInt(MAGIC);
    out.write(token.getBytes(StandardCharsets.US_ASCII));
    writeName(out, to);
    writeName(out, from);
    out.flush();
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
   * @throws IOException if the stream does not start with a handshake
   */
  public static DataConnectionHandshake receive(InputStream stream) throws IOException {
    DataInputStream in = new DataInputStream(stream);
    if (in.readInt() != MAGIC) {
      throw new IOException("not a data connection");
    }
    String token = readText(in, TOKEN_BYTES);
    String to = readText(in, in.readUnsignedByte());
    return new DataConnectionHandshake(token, to, readText(in, in.readUnsignedByte()));
  }

  private static String readText(DataInputStream in, int length) throws IOException {
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
