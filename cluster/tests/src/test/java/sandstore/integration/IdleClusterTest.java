package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.ChangingFiles;
import sandstore.OnProcesses;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LabEvent;
import sandstore.lab.figures.ProcessMeter;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.wire.NodeId;
import sandstore.wire.events.IdleEvents;

/** Counts what an idle cluster does during 100 of Raft's heartbeats. */
@Tag("slow")
@OnProcesses
final class IdleClusterTest {
  private static final int HEARTBEATS = 100;
  private static final int MAX_MESSAGES = 3 * HEARTBEATS;
  private static final int MAX_WAKE_UPS = 50 * HEARTBEATS; // about 32 on two processors

  @TempDir Path folder;

  @Test
  void anIdleLeaderSendsLittleWakesSeldomAndWritesNothing() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft; put --text a /a; cat /a");
      // Registrations and elections are no idle time, so the count begins again after them.
      await().atMost(Duration.ofMinutes(5)).until(() -> countsIdlePeriod(lab));
    }
  }

  private boolean countsIdlePeriod(TestLab lab) throws Exception {
    NodeView leader = lab.view().nodes().get(new NodeId(lab.leader()));
    EventLog log = lab.cluster().events();
    long from = log.last();
    Map<Path, FileTime> files = durableFiles(leader);
    double switches = ProcessMeter.threadSwitches(leader.pid());
    Supplier<List<Event>> events =
        () ->
            log.after(from, Integer.MAX_VALUE).stream()
                .map(LabEvent::event)
                .filter(e -> e.getNode().equals(leader.id().name()))
                .toList();
    BooleanSupplier idle =
        () -> events.get().stream().allMatch(e -> IdleEvents.includes(e) || e.hasNodeStalled());
    // The peers' heartbeats report the last entry late, and the node then saves that once.
    Path history = folder.resolve("home").resolve(leader.id().name()).resolve("raft/history");
    BooleanSupplier saved =
        () ->
            !Objects.equals(files.get(history), Files.exists(history) ? changedAt(history) : null);
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() ->
            !idle.getAsBoolean() || saved.getAsBoolean() || rounds(events.get()) >= HEARTBEATS);
    double wakeUps = ProcessMeter.threadSwitches(leader.pid()) - switches;
    Map<Path, FileTime> filesAfter = durableFiles(leader);
    lab.cluster().settle();
    Path unfinished = history.resolveSibling("history.tmp");
    if (!idle.getAsBoolean()
        || files.containsKey(unfinished)
        || filesAfter.containsKey(unfinished)
        || !Objects.equals(files.get(history), filesAfter.get(history))) {
      return false;
    }
    List<Event> seen = events.get();
    double scale = HEARTBEATS / rounds(seen);
    long first = seen.get(0).getSequence();
    assertThat(seen)
        .extracting(Event::getSequence)
        .as("deferred events are complete and in order")
        .isEqualTo(LongStream.range(first, first + seen.size()).boxed().toList());
    assertThat(scale * seen.stream().filter(e -> e.hasRpcSent() || e.hasRpcReceived()).count())
        .as("messages")
        .isLessThan(MAX_MESSAGES);
    assertThat(filesAfter).as("files that the node forces").isNotEmpty().isEqualTo(files);
    Assumptions.assumeFalse(Double.isNaN(wakeUps), "only Linux counts wake-ups");
    assertThat(scale * wakeUps).as("wake-ups").isLessThan(MAX_WAKE_UPS);

    return true;
  }

  /** One round is a heartbeat to each of the two followers. */
  private static double rounds(List<Event> events) {
    return events.stream().filter(e -> e.getRpcSent().getKind().equals("Heartbeat")).count() / 2.0;
  }

  private static FileTime changedAt(Path file) {
    return FileTime.fromMillis(file.toFile().lastModified());
  }

  private Map<Path, FileTime> durableFiles(NodeView node) throws IOException {
    Map<Path, FileTime> times = new HashMap<>();
    for (String part : List.of("raft", "chunks")) {
      try (Stream<Path> files =
          ChangingFiles.walk(folder.resolve("home").resolve(node.id().name()).resolve(part))) {
        // The time of a folder can be read before a rename in it, and that of the file afterwards.
        files
            .filter(file -> !Files.isDirectory(file))
            .forEach(file -> times.put(file, changedAt(file)));
      }
    }
    return times;
  }
}
