// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.lab.chaos.ChaosSession;
import sandstore.lab.chaos.nemesis.SchedulePlayer;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.wire.clock.ClusterClock;

/**
 * A stop of the clock at a seeded moment leaves no trace: no further entry or term, no suspicion
 * and no failed operation.
 */
@Tag("slow")
final class ClockStopsTest {
  private enum Work {
    PUT,
    ELECTION,
    REPAIR;

    /** What the work leaves without a stop. A replica that is repaired in place needs no entry. */
    Traces usual() {
      return new Traces(this == REPAIR ? 0 : 1, this == ELECTION ? 1 : 0, List.of());
    }
  }

  private record Traces(long entries, long terms, List<String> alarms) {}

  @TempDir private Path home;
  private final Random random = new Random(Long.getLong("seed", 1));
  private TestLab lab;
  private int files;
  private int jobs;

  /** The order of the last event before the current work. */
  private long since;

  @AfterEach
  void closeLab() {
    lab.close();
  }

  private void up(TestLab fresh, String pace) throws IOException {
    lab = fresh;
    var unused = lab.bigFile("large", 200_000);
    lab.ok("up raft --chunk-size 64KiB --pace " + pace + "; put --text first /first");
  }

  @Test
  void aPutARepairAndAWorkloadSurviveStops() throws Exception {
    up(TestLab.withoutElections(home), "slow");
    stopMany(2, List.of(Work.PUT, Work.REPAIR), () -> Duration.ofMillis(3200));
    lab.ok(
        "unsafe readindex off; workload start registers --rate 20; nemesis start clock --seed 1 --for 3s");
    SchedulePlayer player = ChaosSession.of(lab.lab(), lab.cluster()).player().orElseThrow();
    player.await();
    assertThat(player.played())
        .isNotEmpty()
        .allMatch(fault -> fault.seen() && fault.problem().isEmpty());
    lab.ok("expect clock == 'running'; workload stop; check");
  }

  @Test
  @Tag("prove")
  @OnProcesses
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void aHundredStopsLeaveNoTrace() throws Exception {
    up(new TestLab(home), System.getProperty("pace", "real"));
    // A follower's random timeout is up to twice the configured one.
    Duration longest = lab.cluster().spec().timing().electionTimeout().multipliedBy(2);
    stopMany(
        Integer.getInteger("stops", 100),
        List.of(Work.values()),
        () -> longest.plusMillis(random.nextInt(300, 2000)));
  }

  @Test
  @Tag("prove")
  @OnProcesses
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void aPutWaitsForFifteenMinutes() throws Exception {
    up(new TestLab(home), "real");

    Traces stopped =
        tracesOf(
            Work.PUT,
            () -> {
              // The chunks are stored, but no committed entry refers to them yet.
              while (events()
                  .noneMatch(e ->
                      e.getEntriesAppended().getOperationsList().contains("CommitFile /file1"))) {
                lab.ok("clock next");
              }
              remainStopped(Duration.ofSeconds(Long.getLong("seconds", 900)));
              assertThat(isDone(Work.PUT)).isFalse();
            });
    assertThat(stopped).isEqualTo(Work.PUT.usual());
    lab.ok("gc now; get /file" + files + " copy");
    assertThat(lab.path("copy")).hasSameBinaryContentAs(lab.path("large"));
  }

  private void stopMany(int wanted, List<Work> kinds, Supplier<Duration> length)
      throws InterruptedException {
    AtomicInteger stops = new AtomicInteger();
    List<String> differences = new ArrayList<>();
    while (stops.get() < wanted) {
      Work work = kinds.get(stops.get() % kinds.size());
      Traces traces =
          tracesOf(
              work,
              () -> {
                advance(work);
                if (!isDone(work)) {
                  remainStopped(length.get());
                  stops.incrementAndGet();
                }
              });
      System.out.printf("%s stops: %s %s%n", stops, work, traces);
      if (!traces.equals(work.usual())) {
        differences.add(
            "stop %s, %s: %s%n%s"
                .formatted(
                    stops,
                    work,
                    traces,
                    events()
                        .filter(e ->
                            e.hasEntriesAppended()
                                || e.hasRoleChanged()
                                || e.hasNodeStalled()
                                || e.hasPeerSuspected()
                                || e.hasClockChanged())
                        .map(EventSentence::of)
                        .distinct()
                        .collect(Collectors.joining("\n"))));
      }
    }
    System.out.printf("%s stops, of which %s left a trace%n", stops, differences.size());
    assertThat(differences).isEmpty();
  }

  /** Does the work once. The clock stops at its start, and runs again after {@code meanwhile}. */
  private Traces tracesOf(Work work, Runnable meanwhile) throws InterruptedException {
    ClusterView quiet = lab.awaitQuiet();
    NodeView before = quiet.leader().orElseThrow();
    since = quiet.order();
    long began = lab.cluster().clock().millis();
    lab.ok(
        switch (work) {
          case PUT -> "clock stop";
          case ELECTION -> "clock until election";
          case REPAIR -> "clock until repair";
        });
    lab.ok(
        switch (work) {
          case PUT ->
              "put " + (++files % 2 == 1 ? "large" : "--text small") + " /file" + files + " &";
          case ELECTION -> "isolate " + before.id() + " &";
          case REPAIR -> "corrupt node" + random.nextInt(1, 4) + " /first; scrub now &";
        });
    jobs++;
    await().until(() -> lab.view().clock().isStopped());
    meanwhile.run();
    lab.ok("clock run");
    await().until(() -> isDone(work));
    lab.ok("wait job(" + jobs + ").status == 0 within 60s; heal");
    NodeView after = lab.awaitQuiet().leader().orElseThrow();
    String isolated = work == Work.ELECTION ? before.id().name() : "";
    // After a change, a leader records the nodes' progress every two seconds of cluster time.
    // One more record can be under way at the start.
    long due = (lab.cluster().clock().millis() - began) / 2000 + 2;
    return new Traces(
        after.lastIndex() - before.lastIndex() - Math.min(due, registrations(before, after)),
        after.term() - before.term(),
        events().filter(e -> isAlarm(e, isolated)).map(EventSentence::of).toList());
  }

  /** The number of RegisterNode entries between the ends of two leaders' logs. */
  private long registrations(NodeView before, NodeView after) {
    return events()
        .filter(e -> e.getNode().equals(after.id().name()))
        .map(Event::getEntriesAppended)
        .flatMapToLong(added ->
            IntStream.range(0, added.getOperationsCount())
                .filter(i -> added.getOperations(i).equals("RegisterNode"))
                .mapToLong(i -> added.getFirst() + i))
        .filter(index -> before.lastIndex() < index && index <= after.lastIndex())
        .count();
  }

  /** Moves on by steps, in slow motion or at full speed, and stops the clock again. */
  private void advance(Work work) {
    int way = random.nextInt(3);
    if (way == 0) {
      for (int steps = random.nextInt(work == Work.REPAIR ? 4 : 12);
          steps > 0 && !isDone(work);
          steps--) {
        lab.ok("clock next");
      }
    } else {
      ClusterClock clock = lab.cluster().clock();
      long moment =
          clock.after(TimeUnit.MICROSECONDS.toNanos(random.nextInt(way == 1 ? 120_000 : 15_000)));
      // The work would often end while a command is parsed.
      clock.run(way == 1 ? 0.1 : 1);
      await()
          .pollInSameThread()
          .pollInterval(Duration.ofMillis(1))
          .until(() -> clock.nanos() >= moment);
      clock.stop();
      lab.ok("clock stop");
    }
  }

  /** Running handlers finish at the start of a stop. After that, no log grows by any entry. */
  private void remainStopped(Duration length) {
    long settled = System.nanoTime() + TimeUnit.SECONDS.toNanos(2);
    await()
        .during(length)
        .atMost(length.plusMinutes(1))
        .until(() -> lab.cluster().clock().state().isStopped());
    assertThat(events().filter(e -> e.hasEntriesAppended() && e.getNanos() > settled)).isEmpty();
  }

  private boolean isDone(Work work) {
    return events()
        .anyMatch(e ->
            switch (work) {
              case PUT -> e.hasOperationOk() || e.hasOperationFailed() || e.hasOperationUnknown();
              case ELECTION ->
                  e.hasLeaderElected() && !e.getLeaderElected().getLeader().equals(e.getNode());
              case REPAIR -> e.hasRepairDone();
            });
  }

  /** Suspicions between an isolated node and the others are justified. */
  private static boolean isAlarm(Event e, String isolated) {
    return e.hasOperationFailed()
        || e.hasOperationUnknown()
        || (e.hasPeerSuspected()
            && !e.getNode().equals(isolated)
            && !e.getPeerSuspected().getPeer().equals(isolated));
  }

  private Stream<Event> events() {
    return lab.cluster().events().after(since, 100_000).stream().map(LabEvent::event);
  }
}
