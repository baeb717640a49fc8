package sandstore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sandstore.proto.Address;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.wire.AddressBook;
import sandstore.wire.NodeId;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.transport.Keepalive;

/** Connections that stop carrying anything, and are not closed. */
@Tag("slow")
class DeadConnectionTest {
  private static final NodeId NODE = NodeId.of(1);

  /** Longer than it takes to find a dead connection. */
  private static final Call PATIENT = new Call(Optional.of(NODE), Duration.ofMinutes(2), false);

  /** A relay on loopback stands for a network. */
  private static final Keepalive LEAVES = new Keepalive(address -> true, Duration.ofSeconds(1));

  @Test
  void aForgottenConnectionIsFoundAndAPausedNodeKeepsItsOwn() throws Exception {
    try (Remote far = new Remote(LEAVES);
        Remote near = new Remote(Keepalive.STANDARD)) {
      far.nodes.script(1, "ok", "ok");
      near.nodes.script(1, "ok", "ok");
      far.store.makeFolder("/a", false, PATIENT);
      near.store.makeFolder("/a", false, PATIENT);
      far.relay.stop();
      near.relay.stop();

      CompletableFuture<FileInfo> paused = near.async.makeFolder("/b", false, PATIENT);
      UnknownOutcome lost =
          catchThrowableOfType(
              UnknownOutcome.class, () -> far.store.makeFolder("/b", false, PATIENT));
      assertThat(lost.code()).isEqualTo(Failure.Code.UNREACHABLE);
      assertThat(far.store.makeFolder("/c", false, PATIENT).getPath()).isEqualTo("/c");
      assertThat(far.relay.connections()).isEqualTo(2);

      assertThat(paused).isNotDone();
      near.relay.resume();
      assertThat(paused.get(1, TimeUnit.MINUTES).getPath()).isEqualTo("/b");
      assertThat(near.relay.connections()).isEqualTo(1);
    }
  }

  /** A client whose way to the node is a relay. */
  private static final class Remote implements AutoCloseable {
    private final ScriptedNodes nodes;
    private final Relay relay;
    private final StoreClient store;
    private final AsyncStore async;

    Remote(Keepalive keepalive) throws IOException {
      nodes = new ScriptedNodes(keepalive);
      Address node = nodes.channels().book().addresses().get(NODE);
      relay = new Relay(node.getPort());
      Address way = node.toBuilder().setPort(relay.port()).build();
      nodes.channels().follow(AddressBook.of(List.of(way)));
      store = new StoreClient("test", nodes.channels(), nodes::ids, Listener.NONE);
      async = new AsyncStore(store, 1);
    }

    @Override
    public void close() throws IOException {
      async.close();
      store.close();
      relay.close();
      nodes.close();
    }
  }
}
