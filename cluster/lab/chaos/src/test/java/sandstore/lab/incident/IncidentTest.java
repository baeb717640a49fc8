package sandstore.lab.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.TestNodes;
import sandstore.TestSize;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.event.LabEvent;
import sandstore.lab.record.Recording;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;
import sandstore.proto.NodeRule;

/**
 * Each incident on real processes: the fault is hidden, its effects are visible, and the right
 * answer ends it.
 */
@Tag("slow")
@OnProcesses
class IncidentTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  /** Commands that a learner would try. */
  private static final List<String> QUESTIONS =
      List.of(
          "status",
          "log",
          "log node1",
          "held",
          "messages",
          "votes",
          "chunks",
          "invariants",
          "why leader",
          "why",
          "df",
          "metrics node1",
          "workload status",
          "incident status");

  /** Words that would reveal the fault. */
  private static final Pattern SECRET =
      Pattern.compile(
          "disk is (slow|full)|its clock|ahead|cut node|lose node|is cut|paused|is wiped"
              + "|fault_?(set|cleared)|bytes_?flipped|(skew|disk_?slow|disk_?full).*[1-9t]"
              + "|[1-9]\\d* (bad|faults?)\\b");

  @TempDir Path folder;

  private final List<Reply> replies = Collections.synchronizedList(new ArrayList<>());

  @Test
  void oneIsSecretUntilItIsFoundByItsTraces() throws Exception {
    play(Incident.CATALOG.all().stream().limit(1).toList());
  }

  @Test
  @Tag("prove")
  void soAreTheOthers() throws Exception {
    play(Incident.CATALOG.all().stream().skip(1).toList());
  }

  private void play(List<Incident> incidents) throws Exception {
    try (Lab lab = new LocalLab(TestNodes.settings(folder))) {
      ok(lab, "up raft --nodes 3");
      assertThat(lab.run("incident answer clock node1 --because e1", replies::add).status())
          .as("nothing is open")
          .isEqualTo(2);
      aPartlyInjectedFaultIsRevealed(lab);
      for (Incident incident : incidents) {
        found(lab, incident);
        ok(lab, "heal");
        assertThat(lab.view().nodeFaults()).isEmpty();
        assertThat(lab.view().faults()).isEmpty();
        for (String line : List.of("start all", "resume all")) {
          lab.run(line, replies::add); // refused when there is nothing to do
        }
        replies.clear();
        lab.run("status", replies::add);
        assertThat(
                lab.run("wait nodes.all(n, n.alive) && underReplicated == 0 within 120s", r -> {}))
            .as("after %s: %s", incident.name(), replies)
            .isEqualTo(CommandResult.OK);
      }
    }
  }

  /** For example, Ctrl-C arrives after the nodes got the fault. */
  private void aPartlyInjectedFaultIsRevealed(Lab lab) throws Exception {
    Incident half =
        new Incident("half", "", "") {
          @Override
          void inject(Cluster cluster, String place, String file) throws InterruptedException {
            NodeRule slow = NodeRule.newBuilder().setNode("node2").setDiskSlowMillis(5).build();
            cluster.hiddenFaults().addNodeRule(slow);
            throw new InterruptedException();
          }

          @Override
          boolean isShownBy(IncidentTrace trace, String place) {
            return false;
          }

          @Override
          String explain(String place) {
            return "";
          }
        };
    IncidentSession session = IncidentSession.on(lab, lab.cluster().orElseThrow());
    session.prepare();
    session.stopClients();
    assertThatThrownBy(() -> session.begin(half, 1, new SplittableRandom(1)))
        .isInstanceOf(InterruptedException.class);
    assertThat(session.open()).isEmpty();
    await().until(() -> lab.view().nodeFaults().size() == 1);
    ok(lab, "heal");
  }

  private void found(Lab lab, Incident incident) throws Exception {
    Cluster cluster = lab.cluster().orElseThrow();
    IncidentSession session = IncidentSession.on(lab, cluster);
    ok(lab, "wait leader != '' within 60s");
    session.prepare();
    ok(lab, "wait underReplicated == 0 within 60s"); // each node has something that can rot
    long before = cluster.events().last();
    Map<Path, String> logsBefore = logs();
    session.begin(incident, 1, new SplittableRandom(1));
    String place = session.open().orElseThrow().place();
    if (incident.name().equals("corrupt-chunk")) {
      ok(lab, "scrub now");
    }
    LabEvent trace =
        await(incident.name())
            .atMost(LONG)
            .until(() -> trace(cluster, incident, place, before), Optional::isPresent)
            .orElseThrow();

    if (!TestSize.isLong()) {
      session.stopClients(); // each of their events must be checked
    }
    assertHiddenEverywhere(lab, incident, before);
    logs()
        .forEach((log, text) -> {
          String old = logsBefore.getOrDefault(log, "");
          String news = text.startsWith(old) ? text.substring(old.length()) : text;
          news.lines().forEach(line -> assertHidden(incident, log.toString(), line));
        });
    ok(lab, "incident hint; incident hint");
    assertThat(session.hint()).startsWith("hint 3 of 3: it is at " + place);
    assertThat(session.score().hints()).isEqualTo(3);
    String wrongPlace = place.equals("node1") ? "node2" : "node1";
    assertThat(lab.run(answer(incident, wrongPlace, trace), replies::add).status())
        .as("another place")
        .isEqualTo(1);
    assertThat(session.open()).isPresent();

    ok(lab, answer(incident, place, trace));
    assertThat(session.open()).isEmpty();
    assertThat(lab.run("incident give-up", replies::add).status()).isEqualTo(2);
  }

  /** What each node has written of itself. */
  private Map<Path, String> logs() throws IOException {
    Map<Path, String> texts = new TreeMap<>();
    try (Stream<Path> nodes = Files.list(folder.resolve("home"))) {
      for (Path own : nodes.map(n -> n.resolve("logs")).filter(Files::isDirectory).toList()) {
        try (Stream<Path> all = Files.list(own)) {
          for (Path log : all.toList()) {
            texts.put(log, Files.readString(log));
          }
        }
      }
    }
    assertThat(texts).hasSizeGreaterThanOrEqualTo(3);
    return texts;
  }

  private static String answer(Incident incident, String place, LabEvent trace) {
    return "incident answer " + incident.name() + " " + place + " --because e" + trace.order();
  }

  private static Optional<LabEvent> trace(
      Cluster cluster, Incident incident, String place, long before) {
    long nanos = System.nanoTime();
    long millis = System.currentTimeMillis();
    return cluster.events().after(before, Integer.MAX_VALUE).stream()
        .filter(e -> incident.isShownBy(IncidentTrace.of(e, nanos, millis), place))
        .findFirst();
  }

  /** Every answer, as text and for programs, every event, and a recording. */
  private void assertHiddenEverywhere(Lab lab, Incident incident, long before) throws Exception {
    Cluster cluster = lab.cluster().orElseThrow();
    ok(lab, "wait leader != '' within 60s"); // else there is no leader to ask about
    List<String> questions = new ArrayList<>(QUESTIONS);
    questions.add("events --all --limit " + (cluster.events().last() - before));
    for (String plain : questions) {
      for (String question : List.of(plain, plain + " --json")) {
        replies.clear();
        CommandResult result = lab.run(question, replies::add);
        assertThat(result.status()).as("%s: %s", question, result.message()).isIn(0, 1);
        String said = result.message() + result.hint() + replies;
        assertHidden(incident, question, Style.strip(said));
      }
    }
    for (LabEvent event : cluster.events().after(before, Integer.MAX_VALUE)) {
      assertHidden(incident, "an event", event.event().getKindCase() + " " + event.event());
    }
    Path recording = folder.resolve(incident.name() + ".rec");
    ok(lab, "record " + recording);
    Recording read = Recording.read(recording);
    assertThat(read.last()).isGreaterThan(before);
    for (long order = Math.max(before + 1, read.first()); order <= read.last(); order++) {
      Event event = read.event(order).orElseThrow().event();
      assertHidden(incident, "a recorded event", event.getKindCase() + " " + event);
    }
    ClusterView recorded = read.viewAt(read.last());
    assertThat(recorded.faults()).isEmpty();
    assertThat(recorded.nodeFaults()).isEmpty();
    assertThat(cluster.view().faults()).isEmpty();
    assertThat(cluster.view().nodeFaults()).isEmpty();
  }

  private static void assertHidden(Incident incident, String what, String said) {
    assertThat(SECRET.matcher(said.toLowerCase(Locale.ROOT)).find())
        .as("%s reveals %s: %s", what, incident.name(), said)
        .isFalse();
  }

  private void ok(Lab lab, String line) {
    CommandResult result = lab.run(line, replies::add);
    assertThat(result.status()).as("%s: %s %s", line, result.message(), result.hint()).isZero();
  }
}
