package sandstore.wire.multiplex;

import com.google.protobuf.ByteString;
import io.grpc.KnownLength;
import java.io.ByteArrayInputStream;

/**
 * The bytes of one message. For a stream of unknown length, gRPC would allocate a buffer of 4 KiB.
 */
final class MessageInput extends ByteArrayInputStream implements KnownLength {
  MessageInput(ByteString message) {
    super(message.toByteArray());
  }
}
