package sandstore.lab.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.fuzz.Anything;
import sandstore.fuzz.Tally;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LabEvent;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EventFold;
import sandstore.proto.Event;
import sandstore.proto.NodeSpawned;

/** An untrusted recording is played or refused. */
final class FuzzedRecordingTest {
  private static final int RECORDINGS = 1500;

  @TempDir Path folder;

  @Test
  void aRecordingIsReadOrRefused() throws Exception {
    EventLog log = new EventLog(1000, ClusterView.EMPTY);
    ClusterView view = ClusterView.EMPTY;
    for (int i = 1; i <= 20; i++) {
      Event event =
          Event.newBuilder()
              .setNode("lab")
              .setNodeSpawned(NodeSpawned.newBuilder().setNode("node" + i).setPid(i))
              .build();
      view = EventFold.fold(view, event);
      log.add(new LabEvent(i, i * 1_000_000L, event), view);
    }
    Path file = folder.resolve("a.rec");
    RecordingWriter.save(
        OutputFile.replacing(file), log.snapshot(), new PathRedactor(List.of(), List.of()));
    byte[] good = Files.readAllBytes(file);
    assertThat(Recording.read(file).last()).isEqualTo(20);
    Tally tally = new Tally("recordings", Set.of(UsageException.class));
    for (long seed = 0; seed < RECORDINGS; seed++) {
      Anything anything = new Anything(seed);
      byte[] bad = anything.below(8) == 0 ? anything.bytes(2000) : anything.damaged(good);
      Path damaged = folder.resolve("b.rec");
      Files.write(damaged, bad);
      tally.tried(
          seed,
          bad.length + " bytes",
          () -> {
            Recording read = Recording.read(damaged);
            read.viewAt(read.last());
          });
    }
    assertThat(tally.total()).isEqualTo(RECORDINGS);
    assertThat(tally.refused()).isGreaterThan(RECORDINGS / 2);
  }

  /** The checksums are right, so each event reaches the fold. */
  @Test
  void aRecordingOfAnyEventsIsPlayedToItsEnd() throws Exception {
    playAnyEvents(RECORDINGS / 20);
  }

  @Test
  @Tag("prove")
  void moreRecordingsOfAnyEventsArePlayed() throws Exception {
    playAnyEvents(RECORDINGS / 5);
  }

  private void playAnyEvents(int seeds) throws Exception {
    Tally tally = new Tally("events", Set.of());
    Path file = folder.resolve("any.rec");
    for (long seed = 0; seed < seeds; seed++) {
      Anything anything = new Anything(seed);
      try (RecordingWriter writer = new RecordingWriter(file, ClusterView.EMPTY, 0, 0)) {
        for (int order = 1; order <= 40; order++) {
          var event = ((Event) anything.message(Event.getDefaultInstance())).toBuilder();
          if (anything.below(4) > 0) {
            event.setNode(List.of("lab", "node1", "node2").get(anything.below(3)));
          }
          writer.add(new LabEvent(order, order * 1_000_000L, event.build()));
        }
      }
      tally.tried(
          seed,
          "40 events",
          () -> assertThat(Recording.read(file).viewAt(40).order()).isEqualTo(40));
    }
    assertThat(tally.total()).isEqualTo(seeds);
  }
}
