// SPDX-License-Identifier: Apache-2.0
package sandstore.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import sandstore.client.ProtobufVersion;
import sandstore.lab.serve.S3Endpoint;
import sandstore.proto.RequestServed;

/**
 * The requests that the lab has reported. They stay encoded until a test asks, because decoding
 * needs a recent protobuf.
 */
final class ServedRequests implements S3Endpoint.Requests {
  private final Queue<String> encoded = new ConcurrentLinkedQueue<>();
  private final List<Consumer<RequestServed>> listeners = new CopyOnWriteArrayList<>();
  private final IntSupplier unanswered;

  ServedRequests(IntSupplier unanswered) {
    this.unanswered = unanswered;
  }

  void add(String base64) {
    encoded.add(base64);
    listeners.forEach(listener -> listener.accept(decode(base64)));
  }

  List<RequestServed> all() {
    ProtobufVersion.require();
    return encoded.stream().map(ServedRequests::decode).toList();
  }

  @Override
  public void listen(Consumer<RequestServed> listener) {
    ProtobufVersion.require();
    listeners.add(listener);
  }

  @Override
  public int unanswered() {
    return unanswered.getAsInt();
  }

  private static RequestServed decode(String base64) {
    try {
      return RequestServed.parseFrom(Base64.getDecoder().decode(base64));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
