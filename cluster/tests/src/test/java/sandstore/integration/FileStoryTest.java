package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.event.LabEvent;
import sandstore.lab.explain.Explanation;
import sandstore.lab.explain.Questions;
import sandstore.lab.glossary.Glossary;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRead;
import sandstore.proto.ChunkSent;
import sandstore.proto.ChunkStored;
import sandstore.proto.CopyReason;
import sandstore.proto.Event;
import sandstore.proto.NodeChoice;
import sandstore.proto.ReplicaRequest;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;

/** Follows files on real nodes: each chunk file on each disk must have its event and its reason. */
@Tag("slow")
class FileStoryTest {
  private static final Path FIRST_LESSON =
      Path.of("../../lessons/src/main/resources/lessons/00-first-hour.md");
  private static final int CHUNK_BYTES = 128 << 10;

  @TempDir private Path home;

  private static Explanation why(TestLab lab, String... words) {
    return Questions.ask(List.of(words), lab.cluster().events().snapshot());
  }

  private static List<Event> cited(Explanation answer) {
    return answer.chain().stream().map(citation -> citation.event().event()).toList();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void whyNamesTheEventOfEachChunkFile(long seed) throws IOException {
    Random random = new Random(seed);
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok("up raft --nodes 5 --zones 3; repair --grace 1s; mkdir /plain; mkdir /coded");
      lab.ok("policy /plain --chunk-size 128KiB; policy /coded --code 2+1 --chunk-size 128KiB");
      lab.awaitQuiet();
      List<String> followers =
          new ArrayList<>(NodeId.names(lab.view().nodeIds(node -> !node.leads())));
      Collections.shuffle(followers, random);
      List<String> faults =
          new ArrayList<>(
              List.of(
                  "kill %1$s; WRITE; wait underReplicated == 0 within 60s; start %1$s",
                  "drain %1$s; WRITE; wait '%1$s' in drained within 60s; drain %1$s --off",
                  "disk %1$s full; WRITE; heal",
                  "corrupt %1$s CHUNK; scrub now; WRITE; wait corrupt == 0 within 60s"));
      Collections.shuffle(faults, random);
      // After the other faults, chunks move. A damaged copy that is no longer listed stays until
      // gc.
      faults.sort(Comparator.comparing(fault -> !fault.contains("CHUNK")));
      Map<String, Integer> chunks = new TreeMap<>();
      lab.ok(write(lab, random, chunks));
      for (int i = 0; i < faults.size(); i++) {
        String follower = followers.get(i);
        // The placement is random, so this follower may have no chunk to damage.
        String file =
            chunkFiles(lab).stream()
                .max(Comparator.comparing(name -> name.startsWith(follower)))
                .orElseThrow();
        String holder = file.substring(0, follower.length());
        String node = faults.get(i).contains("CHUNK") ? holder : follower;
        String chunk = file.substring(holder.length() + 1);
        lab.ok(
            faults
                .get(i)
                .formatted(node)
                .replace("CHUNK", chunk)
                .replace("WRITE", write(lab, random, chunks)));
        lab.ok(
            "wait underReplicated == 0 && nodes.all(n, n.id == leader || health[leader][n.id] == 'alive') within 60s");
      }
      lab.ok("member add");
      lab.awaitQuiet();
      lab.ok("rebalance now; mv /plain /moved; rm /coded/0");
      lab.awaitQuiet();

      Set<String> onDisks = chunkFiles(lab);
      assertThat(onDisks).hasSizeGreaterThan(60);
      await()
          .untilAsserted(() -> {
            List<Event> events = new ArrayList<>();
            chunks.forEach((path, count) ->
                IntStream.range(0, count)
                    .forEach(chunk ->
                        events.addAll(
                            cited(
                                why(
                                    lab,
                                    path.replace("/plain", "/moved"),
                                    Integer.toString(chunk))))));
            List<Event> stored = events.stream().filter(Event::hasChunkStored).toList();
            assertThat(
                    stored.stream()
                        .map(event ->
                            event.getNode() + "/" + ChunkKey.of(event.getChunkStored().getId())))
                .containsAll(onDisks);
            stored.forEach(event -> requireReason(event, events));
            assertThat(
                    stored.stream()
                        .map(Event::getChunkStored)
                        .filter(ChunkStored::hasReason)
                        .map(chunk -> chunk.getReason().getTask()))
                .contains(CopyReason.Task.REPAIR, CopyReason.Task.DRAIN, CopyReason.Task.REBALANCE);
          });
      assertThat(why(lab, "/coded/0").says()).startsWith("/coded/0 was removed by entry");
      assertThat(why(lab, "/plain/0").says()).startsWith("/plain/0 was renamed to /moved/0");
    }
  }

  /** A line that stores one file with copies, and one with a code. */
  private static String write(TestLab lab, Random random, Map<String, Integer> chunks)
      throws IOException {
    int number = chunks.size() / 2;
    int count = 3 + random.nextInt(4);
    Path local = lab.bigFile("file" + number, (long) count * CHUNK_BYTES);
    chunks.put("/plain/" + number, count);
    chunks.put("/coded/" + number, count);
    return "put %1$s /plain/%2$s; put %1$s /coded/%2$s".formatted(local, number);
  }

  /** Each is {@code node1/NAME}. */
  private Set<String> chunkFiles(TestLab lab) throws IOException {
    Set<String> found = new TreeSet<>();
    for (NodeId node : lab.view().nodes().keySet()) {
      try (Stream<Path> files =
          Files.list(lab.lab().home().resolve(node.name()).resolve("chunks"))) {
        files
            .map(file -> file.getFileName().toString())
            .filter(ChunkKey::isName)
            .forEach(name -> found.add(node + "/" + name));
      }
    }
    return found;
  }

  /**
   * A later copy names its cause. A written one is on a node that the placement of its attempt has
   * chosen.
   */
  private static void requireReason(Event event, List<Event> story) {
    ChunkStored chunk = event.getChunkStored();
    List<NodeChoice> choices = chunk.getReason().getChoicesList();
    if (chunk.hasReason()) {
      assertThat(chunk.getReason().getCause())
          .matches(
              switch (chunk.getReason().getTask()) {
                case DRAIN -> "node\\d is draining";
                case REBALANCE ->
                    "node\\d had [1-9]\\d\\d % of the mean .* "
                        + event.getNode()
                        + " had \\d\\d? %";
                case SPREAD -> ".*zone.*";
                case REPAIR, UNRECOGNIZED ->
                    ".*(unreachable|not answering|damaged or missing|has only).*";
              });
    } else {
      ChunkId whole = chunk.getId().toBuilder().clearFragment().build();
      ChunkSent sent =
          story.stream()
              .map(Event::getChunkSent)
              .filter(one -> one.getId().equals(whole))
              .findFirst()
              .orElseThrow();
      int place = sent.getNodesList().indexOf(event.getNode());
      assertThat(chunk.getFrom())
          .isEqualTo(place == 0 || sent.getCoded() ? "client" : sent.getNodes(place - 1));
      choices = sent.getChoicesList();
      assertThat(choices).hasSize(5);
    }
    assertThat(choices)
        .filteredOn(choice -> choice.getNode().equals(event.getNode()))
        .allMatch(choice -> choice.getReason() == NodeChoice.Reason.CHOSEN);
  }

  @Test
  void aReadSaysWhichReplicaItAskedAndWhy() {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok("up raft");
      lab.awaitQuiet();
      lab.ok("put --text hello /a; unsafe hedging off");
      String first = lab.view().operations().chain().get(0);
      lab.ok("hold reply ReadChunk " + first + " -> client; cat /a &");
      lab.ok("wait held.size() > 0 within 30s; drop the reply; heal holds; wait job 1");
      assertThat(lastRead(lab).getRequestsList())
          .extracting(ReplicaRequest::getReason)
          .startsWith(ReplicaRequest.Reason.FIRST, ReplicaRequest.Reason.SILENCE);

      lab.ok("corrupt " + first + " /a");
      assertThat(lab.run("get /a " + lab.path("copy") + " --from " + first).status()).isEqualTo(1);
      assertThat(lastRead(lab).getRequests(0))
          .extracting(ReplicaRequest::getReason, ReplicaRequest::getOutcome)
          .containsExactly(ReplicaRequest.Reason.NAMED, ReplicaRequest.Outcome.DAMAGED);

      lab.ok("heal; put --text hello /b");
      lab.ok(
          "hold reply ReadChunk " + lab.view().operations().chain().get(0) + " -> client; cat /b");
      assertThat(why(lab, "/b").chain())
          .anyMatch(citation ->
              citation
                  .says()
                  .matches(
                      ".*(first in the chunk's list\\) was too late; .*hedged request|passed over).*"));
    }
  }

  @Test
  void aReadFailsOverFromADamagedCopy() {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok("up raft");
      lab.awaitQuiet();
      lab.ok("put --text hello /a; unsafe hedging off");
      lab.ok("corrupt " + lab.view().operations().chain().get(0) + " /a; cat /a");

      List<ReplicaRequest> requests = lastRead(lab).getRequestsList();
      assertThat(requests.get(0).getReason()).isEqualTo(ReplicaRequest.Reason.FIRST);
      assertThat(requests)
          .extracting(ReplicaRequest::getReason)
          .contains(ReplicaRequest.Reason.FAILOVER);
    }
  }

  private static ChunkRead lastRead(TestLab lab) {
    return lab.cluster()
        .events()
        .snapshot()
        .available()
        .map(LabEvent::event)
        .filter(Event::hasChunkRead)
        .reduce((a, b) -> b)
        .orElseThrow()
        .getChunkRead();
  }

  /** The stopped clock lists the pending timeouts, so the test need not wait for them. */
  @Test
  void aChunkThatIsHeldWithinItsChainKeepsItsRoute() {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok("up raft");
      lab.awaitQuiet();
      lab.ok("hold WriteChunk; put --text hello /a --timeout 5m &");
      lab.ok(
          "wait held.size() > 0 within 30s; deliver WriteChunk; wait held.exists(h, h.from == chain[0]) within 30s; clock stop");
      assertThat(lab.view().clock().timers())
          .isNotEmpty()
          .noneMatch(timer -> timer.getDetail().equals("WriteChunk"));
      lab.ok("clock run; heal holds; wait job 1");
      assertThat(cited(why(lab, "/a"))).filteredOn(Event::hasChunkSent).hasSize(1);
    }
  }

  @Test
  void theFirstWriteHasOneEntryAndAtMostTwelveSteps() throws IOException {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok("up raft");
      lab.awaitQuiet();
      lab.ok("clock stop; put --text hello /a");
      List<String> steps = new ArrayList<>();
      while (lab.view().operations().open() > 0 && steps.size() < 30) {
        lab.ok("clock step");
        steps.add(lab.view().clock().sentence());
      }
      String all = String.join("\n", steps);
      assertThat(steps)
          .as(all)
          .hasSizeLessThanOrEqualTo(12)
          .anyMatch(step -> step.contains("commits entry"));
      assertThat(
              Pattern.compile("entry (\\d+)")
                  .matcher(all)
                  .results()
                  .map(found -> found.group(1))
                  .distinct())
          .as(all)
          .hasSize(1);
      assertThat(all).doesNotContainPattern("[A-Z]|bookkeeping|session");
      String taught = Files.readString(FIRST_LESSON).replaceAll("(?s)```.*?\\n```", "");
      assertThat(
              Splitter.onPattern("[^a-z]+")
                  .splitToStream(all)
                  .flatMap(word -> Glossary.named(word).stream()))
          .isNotEmpty()
          .allMatch(term -> term.names().stream().anyMatch(taught::contains));

      lab.ok("clock bookkeeping on; mkdir /b; clock step");
      assertThat(lab.view().clock().showsBookkeeping()).isTrue();
    }
  }

  @Test
  void theBreakpointWritePassesOverTheSession() {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok("up raft");
      lab.awaitQuiet();
      lab.ok("clock until write; mkdir /a; wait clock == 'stopped' within 30s");
      long index = lab.view().leader().orElseThrow().lastIndex();
      assertThat(lab.view().clock().cause()).endsWith("committed entry " + index);
      assertThat(
              lab.cluster()
                  .events()
                  .snapshot()
                  .available()
                  .map(at -> at.event().getEntriesAppended()))
          .anyMatch(added ->
              added.getLast() == index && added.getOperationsList().contains("MakeFolder /a"));
    }
  }
}
