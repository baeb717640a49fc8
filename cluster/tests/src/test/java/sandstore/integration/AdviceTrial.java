// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Joiner;
import com.google.common.base.Verify;
import com.google.common.util.concurrent.Uninterruptibles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.wire.settings.TopologyKind;

/**
 * Breaks a cluster by a plan, and then types only what {@code why} recommends.
 *
 * <ul>
 *   <li>Before each round, a real put and a real get must agree with the claims of {@code why}.
 *   <li>Within ten rounds, no problem is left except a named loss.
 *   <li>Each acknowledged file is intact, unless {@code why} has named its loss.
 *   <li>Chunks are lost only if the plan itself has destroyed enough copies.
 * </ul>
 */
final class AdviceTrial {
  private static final int MAX_ROUNDS = 10;
  private static final int FIRST_FILES = 4;

  /** After this time, the user interrupts a step of the plan that waits for a broken cluster. */
  private static final Duration PATIENCE = Duration.ofSeconds(6);

  private static final Duration REMEDY_TIMEOUT = Duration.ofMinutes(2);

  private static final Set<String> NO_METADATA =
      Set.of("lost_metadata", "no_majority", "no_leader");

  /** With these problems, a request may succeed or fail. */
  private static final Set<String> UNCERTAIN =
      Set.of("cut_links", "bad_links", "injected_fault", "held_messages", "split_brain");

  private final TestLab lab;
  private final AdvicePlan plan;
  private final List<String> transcript = Collections.synchronizedList(new ArrayList<>());

  /** The acknowledged files whose loss {@code why} has not announced. A file contains its path. */
  private final Set<String> owed = new TreeSet<>();

  private final Set<String> firstFiles = new TreeSet<>();
  private int nextName;
  private Answer answer = new Answer(List.of(), Set.of(), "");

  /** What {@code why} has printed: the lines, the kinds of problems, and the first remedy. */
  private record Answer(List<String> lines, Set<String> kinds, String remedy) {
    boolean hasAny(Set<String> some) {
      return !Collections.disjoint(kinds, some);
    }

    boolean says(String regex) {
      return lines.stream().anyMatch(Pattern.compile(regex).asPredicate());
    }

    boolean isFinal() {
      Set<String> lasting =
          kinds.contains("lost_chunks")
              ? Set.of("lost_writes", "lost_chunks", "damaged_copies", "site_lag")
              : Set.of("lost_writes");
      return kinds.isEmpty() ? says("nothing wrong") : lasting.containsAll(kinds);
    }
  }

  AdviceTrial(TestLab lab, AdvicePlan plan) {
    this.lab = lab;
    this.plan = plan;
  }

  /** A failure shows all that was typed and answered. */
  void run() {
    try {
      breakCluster();
      followAdvice();
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(
          e.getMessage() + "\n" + String.join("\n", transcript) + "\n" + lab.view().describe(), e);
    }
  }

  private void breakCluster() {
    transcript.add("> " + plan.setUp());
    lab.ok(plan.setUp());
    lab.awaitQuiet();
    while (owed.size() < FIRST_FILES) {
      assertThat(put("/data/", "30s")).isTrue();
    }
    firstFiles.addAll(owed);
    lab.awaitQuiet();
    for (AdvicePlan.Step step : plan.steps()) {
      CommandResult result =
          type(
              step.line(),
              step.interruptAt(),
              step.line().endsWith("up") ? REMEDY_TIMEOUT : PATIENCE);
      if (lab.lab().cluster().isEmpty()) {
        assertThat(result.message() + result.hint()).contains("up --survivors");
        assertThat(type("up --survivors", 0, REMEDY_TIMEOUT).status()).isZero();
      }
      ask();
      put("/", "1s");
      ask();
    }
  }

  private void followAdvice() {
    for (int round = 0; ; round++) {
      await().pollInSameThread().pollInterval(Duration.ofMillis(300)).untilAsserted(this::judge);
      if (answer.isFinal()) {
        return;
      }
      assertThat(round).as("rounds of advice").isLessThan(MAX_ROUNDS);
      long term = lab.view().term();
      if (type(answer.remedy(), 0, REMEDY_TIMEOUT).status() != 0) {
        assertThat(lab.view().term() != term || lab.view().leader().isEmpty())
            .as("only an election may spoil a remedy")
            .isTrue();
      }
    }
  }

  /** Passes once the answer is steady and true, and either is final or has a remedy. */
  private void judge() {
    Answer before = ask();
    assertThat(before.kinds().isEmpty() || before.isFinal() || !before.remedy().isEmpty())
        .as("why recommends a command")
        .isTrue();
    boolean noMetadata = before.hasAny(NO_METADATA);
    boolean uncertain = before.hasAny(UNCERTAIN);
    boolean noWrites = noMetadata || before.kinds().contains("no_writes");
    boolean written = put("/", noWrites || uncertain ? "1s" : "10s");
    Path copy = lab.path("copy" + nextName++);
    boolean read = probe("get -r / " + copy.getFileName(), noMetadata || uncertain ? "1s" : "5s");
    Answer after = ask();
    assertThat(after.kinds())
        .as("the problems after the put and the get")
        .isEqualTo(before.kinds());
    assertThat(after.isFinal() || !after.remedy().isEmpty())
        .as("why recommends a command")
        .isTrue();
    if (noWrites || !uncertain) {
      assertThat(written).as("the put succeeded").isEqualTo(!noWrites);
    }
    boolean noReads = noMetadata || after.says("chunks? (is|are) (lost|unreadable)");
    if (noReads || !(uncertain || after.says("may be unreadable"))) {
      assertThat(read).as("the get succeeded").isEqualTo(!noReads);
    }
    if (after.isFinal()) {
      checkFiles(copy);
    }
  }

  private void checkFiles(Path copy) {
    boolean lostChunks = answer.kinds().contains("lost_chunks");
    if (lostChunks) {
      assertThat(plan.steps().stream().mapToInt(AdvicePlan.Step::destroyedCopies).sum())
          .as("the copies that the plan has destroyed")
          .isGreaterThanOrEqualTo(lab.view().runs(TopologyKind.RAFT) ? 2 : 1);
    }
    for (String file : owed) {
      Path local = copy.resolve(file.substring(1));
      if (lostChunks && !Files.exists(local)) {
        lab.ok("stat " + file);
      } else {
        assertThat(local).hasContent(file);
      }
    }
  }

  private boolean put(String folder, String timeout) {
    String file = folder + nextName++;
    boolean acknowledged = probe("put --text " + file + " " + file, timeout);
    if (acknowledged) {
      owed.add(file);
      acceptNamedLoss();
    }
    return acknowledged;
  }

  /** A held message stops the timeout of its request. */
  private boolean probe(String line, String timeout) {
    return type(
                line + " --timeout " + timeout,
                0,
                answer.kinds().contains("held_messages") ? Duration.ofSeconds(1) : REMEDY_TIMEOUT)
            .status()
        == 0;
  }

  private Answer ask() {
    lab.ok("why");
    Reply.Result result = lab.result("why");
    List<String> lines =
        result.text().stream()
            .map(Style::strip)
            .filter(line -> !line.matches(" *e\\d+ .*"))
            .toList();
    Set<String> kinds = new TreeSet<>();
    String remedy = "";
    for (Object item : (List<?>) result.fields().get("problems")) {
      Map<?, ?> problem = (Map<?, ?>) item;
      kinds.add((String) problem.get("problem"));
      remedy = remedy.isEmpty() ? Joiner.on("; ").join((List<?>) problem.get("remedy")) : remedy;
    }
    assertThat(String.join("\n", lines)).contains(remedy);
    if (!lines.equals(answer.lines())) {
      lines.forEach(line -> transcript.add("    | " + line));
    }
    answer = new Answer(lines, kinds, remedy);
    acceptNamedLoss();
    return answer;
  }

  /** Every node had the first files in its log, so only the loss of all logs can take them. */
  private void acceptNamedLoss() {
    if (answer.says("all files (are|can be) lost")) {
      owed.clear();
    } else if (answer.kinds().contains("lost_metadata")
        || answer.says("acknowledged writes (will|can) be lost")) {
      owed.retainAll(firstFiles);
    }
  }

  private CommandResult type(String line, int interruptAt, Duration patience) {
    AtomicInteger replies = new AtomicInteger();
    CompletableFuture<CommandResult> ended = new CompletableFuture<>();
    Thread typing =
        new Thread(
            () -> {
              Thread self = Thread.currentThread();
              ended.complete(
                  lab.lab()
                      .run(
                          line,
                          reply -> {
                            if (replies.incrementAndGet() == interruptAt) {
                              self.interrupt();
                            }
                          }));
            });
    typing.start();
    Uninterruptibles.joinUninterruptibly(typing, patience);
    typing.interrupt();
    CommandResult result = ended.orTimeout(REMEDY_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    transcript.add(
        "> "
            + line
            + (result.status() == 0
                ? ""
                : "  # " + result.status() + ": " + Style.strip(result.message())));
    Verify.verify(result.status() <= 3, "an internal error");
    return result;
  }
}
