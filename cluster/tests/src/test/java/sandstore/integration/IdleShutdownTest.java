package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.client.Call;
import sandstore.client.Sandstore;
import sandstore.lab.IdleShutdown;
import sandstore.lab.reply.Reply;
import sandstore.wire.NodeId;

/** The lab stops a cluster that is not used. */
@Tag("slow")
final class IdleShutdownTest {
  @TempDir Path folder;

  @Test
  void eachRequestOfAProgramIsUseAndTheLabsOwnCallsAreNot() throws Exception {
    AtomicLong now = new AtomicLong();
    try (TestLab lab = TestLab.withoutElections(folder);
        IdleShutdown guard = new IdleShutdown(lab.lab(), Duration.ofNanos(1), now::get)) {
      lab.ok("up raft; put --text kept /kept");
      guard.poll();
      try (Sandstore store = Sandstore.connect(lab.path("home"))) {
        List<Callable<?>> requests =
            List.of(
                () -> store.put(new byte[1], "/new"),
                () -> store.get("/kept"),
                () -> store.stat("/kept"),
                () -> store.list("/"));
        for (Callable<?> request : requests) {
          now.incrementAndGet();
          var unused = request.call();
          guard.poll();
          assertThat(lab.lab().cluster()).isPresent();
        }
        now.incrementAndGet();
        Call stale = new Call(Optional.of(NodeId.of(1)), Duration.ofSeconds(30), true);
        var unused = lab.cluster().observer().list("/", "", 0, stale);
        guard.poll();
        assertThat(lab.lab().cluster()).isEmpty();
      }
    }
  }

  @Test
  void theyGoDownAndTheDataStays() throws Exception {
    List<Reply> heard = new CopyOnWriteArrayList<>();
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up basic --pace fast --chunk-size 64KiB; put --text kept /kept");
      try (AutoCloseable hearing = lab.lab().addReplyListener(heard::add);
          IdleShutdown guard = new IdleShutdown(lab.lab(), Duration.ofMillis(500))) {
        await().until(() -> lab.lab().cluster().isEmpty());
        await()
            .untilAsserted(() ->
                assertThat(heard)
                    .anySatisfy(r ->
                        assertThat(((Reply.Note) r).text())
                            .contains("500 ms: the nodes are down")
                            .endsWith("start it again: up --pace fast --chunk-size 64KiB")));
      }
      lab.ok("up --pace fast --chunk-size 64KiB; get /kept COPY");
      assertThat(Files.readString(lab.path("COPY"))).isEqualTo("kept");
    }
  }
}
