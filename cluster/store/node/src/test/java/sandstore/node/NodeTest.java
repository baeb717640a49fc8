package sandstore.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Channel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.proto.Address;
import sandstore.proto.AdminServiceGrpc;
import sandstore.proto.ListRequest;
import sandstore.proto.MetadataServiceGrpc;
import sandstore.proto.Metric;
import sandstore.proto.MetricsRequest;
import sandstore.proto.ObserveServiceGrpc;
import sandstore.proto.StateRequest;
import sandstore.wire.AddressBook;
import sandstore.wire.Channels;
import sandstore.wire.LinkGate;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;
import sandstore.wire.Token;
import sandstore.wire.settings.NodeSettings;

/** A single node starts, answers calls, closes, and starts again on the same folder. */
final class NodeTest {
  @TempDir Path folder;

  @Test
  void startsTwiceAndAnswers() throws Exception {
    Token token = Token.random();
    Files.writeString(folder.resolve("token"), token.hex());
    Files.write(folder.resolve(NodeSettings.FAULT_CONFIG_FILE), new byte[0]);
    for (int start = 1; start <= 2; start++) {
      try (Node node = Node.start(LoneNode.settings(folder, start == 1), () -> {});
          Channels channels = new Channels(NodeId.CLIENT, token, new LinkGate(), RpcTap.SILENT)) {
        assertThat(node.incarnation()).isEqualTo(start);
        channels.follow(
            AddressBook.of(
                List.of(
                    Address.newBuilder()
                        .setNode("node1")
                        .setHost("127.0.0.1")
                        .setPort(node.port())
                        .build())));
        answers(channels.to(NodeId.of(1)), node.port());
      }
    }
  }

  private static void answers(Channel node, int port) {
    assertThat(
            ObserveServiceGrpc.newBlockingStub(node)
                .state(StateRequest.getDefaultInstance())
                .getPort())
        .isEqualTo(port);
    assertThat(
            MetadataServiceGrpc.newBlockingStub(node)
                .list(ListRequest.newBuilder().setPath("/").build())
                .getEntriesList())
        .isEmpty();
    assertThat(
            AdminServiceGrpc.newBlockingStub(node)
                .metrics(MetricsRequest.getDefaultInstance())
                .getMetricsList())
        .extracting(Metric::getName)
        .contains("calls.latency", "heap.max")
        .isSorted();
  }
}
