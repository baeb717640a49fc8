package sandstore.wire.multiplex;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The peer is an ordinary socket, which the test reads and writes itself. */
@Timeout(60)
class MessageSocketTest {
  private static final String BROKEN = "(broken)";
  private static final String CLOSED = "(closed)";

  private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();
  private final Socket peer;
  private final MessageSocket<StringValue> socket;

  MessageSocketTest() throws IOException {
    try (ServerSocketChannel listener = ServerSocketChannel.open()) {
      listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      peer = SocketChannel.open(listener.getLocalAddress()).socket();
      peer.setTcpNoDelay(true);
      SocketChannel own = listener.accept();
      own.configureBlocking(false);
      socket =
          new MessageSocket<>(own, StringValue.parser(), this::receive, () -> seen.add(BROKEN));
    }
    socket.start();
  }

  private void receive(StringValue message) {
    if (message.getValue().equals("defect")) {
      throw new IllegalStateException("a defect");
    }
    seen.add(message.getValue());
  }

  @AfterEach
  void close() throws IOException {
    socket.close(() -> {});
    peer.close();
  }

  private static byte[] frame(String text) {
    byte[] message = StringValue.of(text).toByteArray();
    return ByteBuffer.allocate(4 + message.length).putInt(message.length).put(message).array();
  }

  private String readAtPeer() throws IOException {
    DataInputStream in = new DataInputStream(peer.getInputStream());
    return StringValue.parseFrom(in.readNBytes(in.readInt())).getValue();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void messagesOfAnySizeArriveWholeWhereverTheBytesAreCut(int seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    List<String> texts =
        new ArrayList<>(List.of("", "x".repeat(MessageSocket.MAX_MESSAGE_BYTES - 5)));
    for (int i = 0; i < 200; i++) {
      texts.add(i + "y".repeat(random.nextInt(1 << random.nextInt(19))));
    }
    ByteBuffer all = ByteBuffer.allocate(texts.stream().mapToInt(t -> frame(t).length).sum());
    texts.forEach(text -> all.put(frame(text)));

    for (int at = 0, n; at < all.capacity(); at += n) {
      n = Math.min(all.capacity() - at, 1 + random.nextInt(1 << random.nextInt(18)));
      peer.getOutputStream().write(all.array(), at, n);
    }

    for (String text : texts) {
      assertThat(seen.take()).isEqualTo(text);
    }
  }

  @Test
  void aSenderDoesNotWaitForAPeerThatReadsNothing() throws Exception {
    String text = "x".repeat(100_000);
    int sent = 0;
    while (socket.backlogBytes() < 1 << 20) {
      socket.send(StringValue.of(text + sent++));
    }

    for (int i = 0; i < sent; i++) {
      assertThat(readAtPeer()).isEqualTo(text + i);
    }
    socket.send(StringValue.of("more"));
    assertThat(readAtPeer()).isEqualTo("more");
  }

  @Test
  void anInterruptedSenderLeavesTheConnectionOpen() throws Exception {
    Thread.currentThread().interrupt();
    socket.send(StringValue.of("first"));
    assertThat(Thread.interrupted()).isTrue();
    socket.send(StringValue.of("second"));

    assertThat(List.of(readAtPeer(), readAtPeer())).containsExactly("first", "second");
  }

  @Test
  void theLastMessageComesBeforeTheBreak() throws Exception {
    peer.getOutputStream().write(frame("last"));
    peer.getOutputStream().write(frame("cut off"), 0, 6);
    peer.close();

    assertThat(List.of(seen.take(), seen.take())).containsExactly("last", BROKEN);
    socket.send(StringValue.of("too late"));
    socket.close(() -> seen.add(CLOSED));
    assertThat(seen.take()).as("the break is reported once").isEqualTo(CLOSED);
  }

  @Test
  void closingEndsTheConnectionWithoutABreak() throws Exception {
    socket.send(StringValue.of("last"));
    socket.close(() -> seen.add(CLOSED));

    assertThat(seen.take()).isEqualTo(CLOSED);
    assertThat(readAtPeer()).isEqualTo("last");
    assertThat(peer.getInputStream().read()).isEqualTo(-1);
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, MessageSocket.MAX_MESSAGE_BYTES + 1, Integer.MAX_VALUE})
  void aWrongLengthBreaksTheConnection(int length) throws Exception {
    peer.getOutputStream().write(ByteBuffer.allocate(4).putInt(length).array());

    assertThat(seen.take()).isEqualTo(BROKEN);
    assertThat(peer.getInputStream().read()).isEqualTo(-1);
  }

  @Test
  void anUnreadableMessageBreaksTheConnection() throws Exception {
    peer.getOutputStream().write(new byte[] {0, 0, 0, 2, 10, 99});

    assertThat(seen.take()).isEqualTo(BROKEN);
  }

  @Test
  void aFailedReceiverBreaksTheConnection() throws Exception {
    peer.getOutputStream().write(frame("defect"));

    assertThat(seen.take()).isEqualTo(BROKEN);
  }
}
