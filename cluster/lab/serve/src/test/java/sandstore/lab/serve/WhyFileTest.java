// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.proto.Event;
import sandstore.proto.FileRenamed;

/** After seeded changes and faults, {@code why} must be right for each name that ever existed. */
@Tag("slow")
final class WhyFileTest {
  @TempDir Path folder;

  /** This seed chooses Raft. */
  @Test
  void eachAnswerAgreesWithTheStore() throws IOException {
    check(3);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("prove")
  void soItDoesForManySeeds(long seed) throws IOException {
    check(seed);
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(Long.getLong("test.first", 1), Long.getLong("test.last", 200));
  }

  private void check(long seed) throws IOException {
    byte[] big = new byte[150_000];
    new Random(seed).nextBytes(big);
    Files.write(folder.resolve("big"), big);
    Files.createFile(folder.resolve("empty"));
    FileChangePlan plan = new FileChangePlan(seed);
    try (ServedLab served =
        ServedLab.withElections(folder, "up " + plan.topology + " --chunk-size 64KiB")) {
      Set<String> names = new TreeSet<>();
      boolean restarted = false;
      for (FileChangePlan.Step step : plan.steps()) {
        if (step.line().startsWith("down")) {
          addNames(names, events(served));
          restarted = true;
        }
        if (step.otherwise() == null) {
          served.ok(step.line());
        } else if (served.lab.run(step.line(), reply -> {}).status() != 0) {
          served.ok(step.otherwise());
        }
      }
      EventTimeline events = events(served);
      addNames(names, events);
      assertThat(names).hasSizeGreaterThan(2);
      for (String name : restarted ? Set.<String>of() : names) {
        new FileAnswerCheck(served.lab, name).eventsAgreeWithStat(events);
      }
      for (String name : names) { // repair and the trash may still be at work
        await()
            .atMost(Duration.ofSeconds(30))
            .pollDelay(Duration.ZERO)
            .untilAsserted(() -> new FileAnswerCheck(served.lab, name).agreesWithTheStore());
      }
    }
  }

  private static EventTimeline events(ServedLab served) {
    served.lab.cluster().orElseThrow().settle();
    return served.lab.cluster().orElseThrow().events().snapshot();
  }

  /** It also adds names that a rename would have given to files that no longer existed. */
  private static void addNames(Set<String> names, EventTimeline events) {
    Set<FileRenamed> renames = new HashSet<>();
    for (Event event : events.available().map(LabEvent::event).toList()) {
      FileRenamed rename = event.getFileRenamed();
      if (event.hasFileCommitted()) {
        names.add(event.getFileCommitted().getPath());
      } else if (event.hasFileRenamed() && renames.add(rename)) {
        for (String name : List.copyOf(names)) {
          if ((name + "/").startsWith(rename.getFrom() + "/")) {
            names.add(rename.getTo() + name.substring(rename.getFrom().length()));
          }
        }
      }
    }
  }
}
