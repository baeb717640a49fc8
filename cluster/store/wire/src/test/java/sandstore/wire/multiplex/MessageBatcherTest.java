package sandstore.wire.multiplex;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.proto.TrunkReply;

class MessageBatcherTest {
  private final List<Runnable> networkTasks = new ArrayList<>();
  private final List<String> sent = new ArrayList<>();
  private final MessageBatcher<TrunkReply> batcher =
      new MessageBatcher<>(
          networkTasks::add,
          (first, more) ->
              sent.add(first.getCall() + "" + more.stream().map(TrunkReply::getCall).toList()));

  private void add(long call, int bytes) {
    batcher.add(
        TrunkReply.newBuilder()
            .setCall(call)
            .setMessage(ByteString.copyFrom(new byte[bytes]))
            .build());
  }

  @Test
  void joinsSmallMessagesAndKeepsTheOrder() {
    batcher.negotiate(MessageBatcher.offer(new Metadata()));
    add(1, 10);
    add(2, 10);
    add(3, MessageBatcher.MAX_BYTES);
    add(4, 10);
    add(5, 10);
    networkTasks.forEach(Runnable::run);

    assertThat(sent).containsExactly("1[2]", "3[]", "4[5]");
  }

  @Test
  void anOlderPeerGetsSingleMessages() {
    batcher.negotiate(new Metadata());
    add(1, 10);
    add(2, 10);

    assertThat(sent).containsExactly("1[]", "2[]");
  }
}
