package sandstore.wire.multiplex;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import sandstore.proto.TrunkReply;
import sandstore.wire.transport.Headers;

/** Converts the status and trailers of a call to and from a reply message. */
final class ReplyStatus {
  private ReplyStatus() {}

  static TrunkReply of(long call, Status status, Metadata trailers) {
    TrunkReply.Builder reply =
        TrunkReply.newBuilder().setCall(call).setStatus(status.getCode().value());
    String description = status.getDescription();
    if (description != null) {
      reply.setDescription(description);
    }
    for (String name : trailers.keys()) {
      if (name.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
        byte[] bytes = trailers.get(Headers.binary(name));
        reply.putTrailers(name, bytes == null ? ByteString.EMPTY : ByteString.copyFrom(bytes));
      } else {
        String text = trailers.get(Headers.ascii(name));
        reply.putTrailers(name, ByteString.copyFromUtf8(text == null ? "" : text));
      }
    }
    return reply.build();
  }

  static Status status(TrunkReply reply) {
    Status status = Status.fromCodeValue(reply.getStatus());
    return reply.getDescription().isEmpty()
        ? status
        : status.withDescription(reply.getDescription());
  }

  static Metadata trailers(TrunkReply reply) {
    Metadata trailers = new Metadata();
    for (var entry : reply.getTrailersMap().entrySet()) {
      String name = entry.getKey();
      if (name.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
        trailers.put(Headers.binary(name), entry.getValue().toByteArray());
      } else {
        trailers.put(Headers.ascii(name), entry.getValue().toString(StandardCharsets.US_ASCII));
      }
    }
    return trailers;
  }
}
