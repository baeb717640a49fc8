// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.Lab;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event.KindCase;
import sandstore.wire.settings.TopologyFeature;

/**
 * Breaks a cluster by a plan, and then types only what {@code why} recommends.
 *
 * <ul>
 *   <li>After each round, real puts into each folder and real gets judge the list: each claimed
 *       failure happens, and each failure is claimed.
 *   <li>The advice removes no file that has a readable version.
 *   <li>Each file has the bytes that {@link OwedFiles} allows.
 *   <li>Chunks are lost only if the plan itself has destroyed enough copies.
 *   <li>In the end, no screen shows a problem or the progress of a task.
 * </ul>
 */
final class AdviceTrial {
  private static final int MAX_ROUNDS = 20;

  /** Each code of the plans stores a file of this size as fragments. */
  private static final int LARGE_BYTES = 200_000;

  /** After this time, the user interrupts a step of the plan that waits for a broken cluster. */
  private static final Duration PATIENCE = Duration.ofSeconds(6);

  private static final List<String> SCREENS =
      List.of(
          "status",
          "repair",
          "chunks",
          "watch --once all",
          "watch --once overview",
          "watch --once chunks");

  /** Words of problems and of progress, and the signs of copies that do not count. */
  private static final Pattern TROUBLE =
      Pattern.compile(
          "\\d+ of \\d+ (chunk|cop)|repair (waits|queued)|drain(ing|ed)|(is|are) (under-rep|lost|un)|not yet in|"
              + "\\b(dead|wiped|paused|quarantined|cut off|half added|disk full|be unreadable)\\b|(corrupt|-replicated) [1-9]| [x!~]  ");

  private static final String PAST_AND_LEGEND =
      "(?s: Messages [─━].*?(?= Logs [─━])|( Events ─|Recent events).*)|╰─.*|.* → .*";

  private static final Set<KindCase> DISCARDING =
      Set.of(KindCase.ENTRIES_TRUNCATED, KindCase.NODE_WIPED, KindCase.RECOVERY_FORCED);

  private static final Pattern PUT = Pattern.compile("put local (\\S+)$");
  private static final Pattern GIVING_UP = Pattern.compile("(restore|rm --versions) (/[\\w/]*)");

  private final Lab lab;
  private final AdvicePlan plan;
  private final AdviceTerminal terminal;
  private final OwedFiles owed = new OwedFiles();
  private final List<String> folders = new ArrayList<>(List.of(""));
  private AdviceAnswer answer = AdviceAnswer.NONE;
  private int serial;

  /** The events that show a node discarding log entries, up to the last answer. */
  private final Set<LabEvent> discards = new HashSet<>();

  /** Whether a remedy has reset the cluster since the last answer. */
  private boolean wasReset;

  AdviceTrial(Lab lab, AdvicePlan plan) {
    this.lab = lab;
    this.plan = plan;
    this.terminal = new AdviceTerminal(lab);
    folders.addAll(plan.policies().keySet());
  }

  /** A failure shows all that was typed and answered. */
  void run() throws IOException {
    try {
      setUp();
      for (AdvicePlan.Step step : plan.steps()) {
        play(step);
        ask();
        put("/" + serial, false, "1s");
        put("/data/changing", true, "1s");
        ask();
      }
      followAdvice();
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(
          e.getMessage() + "\n" + terminal.transcript() + "\n" + lab.view().describe(), e);
    }
  }

  String transcript() {
    return terminal.transcript();
  }

  private void setUp() throws IOException {
    terminal.require("up " + plan.options());
    repeatUntilDone("repair --grace 2s");
    plan.policies()
        .forEach((folder, policy) ->
            repeatUntilDone("mkdir -p " + folder + "; policy " + folder + " " + policy));
    for (String folder : folders) {
      await().pollInSameThread().until(() -> put(folder + "/first", true, "30s"));
    }
    for (String file : List.of("/data/changing", "/data/twice", "/data/twice")) {
      await().pollInSameThread().until(() -> put(file, true, "30s"));
    }
    await().until(() -> isReplicated(lab.view()));
    owed.replicated();
  }

  /** The first requests of a cold JVM are slow enough to cause elections. */
  private void repeatUntilDone(String line) {
    await().pollInSameThread().pollDelay(Duration.ZERO).until(() -> terminal.succeeds(line));
  }

  private static boolean isReplicated(ClusterView view) {
    return view.underReplicated().orElse(1) == 0
        && view.running().stream().allMatch(node -> node.appliedIndex() >= view.namespaceIndex());
  }

  private void play(AdvicePlan.Step step) throws IOException {
    if (!step.partner().isEmpty()) {
      terminal.require("clock stop");
      terminal.type(step.line(), 0, PATIENCE);
      terminal.type(step.partner(), 0, PATIENCE);
      ask();
      terminal.require("clock run");
      lab.jobs().list().forEach(job -> terminal.type("wait job " + job.number(), 0, PATIENCE));
      lab.jobs().cancelAll();
      await().until(() -> !lab.jobs().running());
      return;
    }
    if (step.line().contains("EACH")) {
      lab.view()
          .nodes()
          .keySet()
          .forEach(node -> terminal.type(step.line().replace("EACH", node.name()), 0, PATIENCE));
      terminal.type("scrub now", 0, PATIENCE);
      return;
    }
    CommandResult result =
        terminal.type(
            step.line(),
            step.interruptAt(),
            step.line().endsWith("up") ? AdviceTerminal.LONG_PATIENCE : PATIENCE);
    Matcher put = PUT.matcher(step.line());
    if (put.find()) {
      owed.wrote(put.group(1), Files.readAllBytes(local()), result.status());
    }
    if (lab.cluster().isEmpty()) {
      assertThat(result.message() + result.hint()).contains("up --survivors");
      terminal.require("up --survivors");
    }
  }

  private void followAdvice() {
    for (int round = 0; ; round++) {
      String probe = "/round" + round;
      await()
          .pollInSameThread()
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(400))
          .untilAsserted(() -> judge(probe));
      if (answer.isFinal()) {
        return;
      }
      assertThat(round).as("rounds of advice").isLessThan(MAX_ROUNDS);
      long term = lab.view().term();
      if (!typeRemedy()) {
        assertThat(lab.view().term() != term || lab.view().leader().isEmpty())
            .as("only an election may spoil a remedy")
            .isTrue();
      }
    }
  }

  /** Returns whether the remedy succeeded. */
  private boolean typeRemedy() {
    List<MatchResult> givenUp = GIVING_UP.matcher(answer.remedy()).results().toList();
    givenUp.forEach(this::requireLostVersions);
    boolean succeeded = terminal.succeeds(answer.remedy());
    wasReset = answer.remedy().contains("reset");
    for (MatchResult command : givenUp) {
      if (command.group(1).equals("restore")) {
        owed.restored(command.group(2));
      } else {
        owed.removed(command.group(2), succeeded);
      }
    }
    return succeeded;
  }

  private void requireLostVersions(MatchResult command) {
    assertThat(plan.steps().stream().mapToInt(AdvicePlan.Step::destroyedCopies).sum())
        .as("the copies that the plan has destroyed")
        .isGreaterThanOrEqualTo(lab.view().has(TopologyFeature.CONSENSUS) ? 2 : 1);
    if (command.group(1).equals("restore")) {
      return;
    }
    String file = command.group(2);
    for (int version = 1; version <= owed.writes(file); version++) {
      assertThat(probe("get " + file + " copy" + serial++ + " --version " + version, "2s"))
          .as("the status of a read of a file that is to be removed")
          .isNotZero();
    }
  }

  /** Passes once the answer is steady and true, and either is final or has a remedy. */
  private void judge(String name) throws IOException {
    AdviceAnswer before = ask();
    assertThat(before.kinds().isEmpty() || before.isFinal() || !before.remedy().isEmpty())
        .as("why recommends a command")
        .isTrue();
    if (before.isFinal()) {
      requireCleanScreens();
    }
    for (String folder : before.deniesEverything() ? List.of("") : folders) {
      judgePut(folder, name, false);
      if (plan.policies().getOrDefault(folder, "").contains("--code")) {
        judgePut(folder, name + "large", true);
      }
    }
    if (before.says("^writes fail: the client") && !before.has("held_messages")) {
      assertThat(probe("ls /", "10s")).as("the status of a read, if only writes fail").isZero();
    }
    String copy = "copy" + serial++;
    boolean read =
        probe("get -r / " + copy, before.deniesEverything() || before.isUncertain() ? "1s" : "5s")
            == 0;
    if (read) {
      owed.requireWrittenBytes(lab.settings().workingFolder().resolve(copy));
    }
    // An asynchronous put causes a short lag.
    await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .until(() ->
            !before.isFinal() || !ask().kinds().contains("site_lag") || !answer.remedy().isEmpty());
    AdviceAnswer after = ask();
    assertThat(after.remedy())
        .as("the remedy after the puts and the get")
        .isEqualTo(before.remedy());
    assertThat(after.isFinal() ? before.isFinal() : !after.remedy().isEmpty())
        .as("why recommends a command")
        .isTrue();
    if (after.deniesRead() || !(after.isUncertain() || after.says("may be unreadable"))) {
      assertThat(read).as("the get succeeded").isEqualTo(!after.deniesRead());
    }
    if (after.isFinal()) {
      owed.requireOwedBytes(lab.settings().workingFolder().resolve(copy));
    }
  }

  private void judgePut(String folder, String name, boolean large) throws IOException {
    boolean denied = answer.deniesWrite(folder, large);
    boolean written =
        put(folder + name, large, answer.deniesEverything() || answer.isUncertain() ? "1s" : "10s");
    boolean folderIsLost =
        !written
            && owed.mayHaveLostAll()
            && !denied
            && !answer.isUncertain()
            && probe("ls " + folder + "/", "5s") == 2;
    if (denied || !(answer.isUncertain() || folderIsLost)) {
      assertThat(written).as("the put of %s succeeded", folder + name).isEqualTo(!denied);
    }
  }

  private void requireCleanScreens() {
    if (lab.view().running().stream().anyMatch(node -> node.corruptChunks() > 0)) {
      terminal.require("gc now"); // a damaged orphan is no problem, but the screens count it
    }
    for (String command : SCREENS) {
      String screen =
          Style.strip(String.join("\n", terminal.look(command).text()))
              .replaceAll(PAST_AND_LEGEND, "");
      assertThat(TROUBLE.matcher(screen).results().map(MatchResult::group))
          .as("%s%n%s", command, screen)
          .isEmpty();
    }
    assertThat(lab.view().repairState().underWay()).isEmpty();
  }

  private boolean put(String file, boolean large, String timeout) throws IOException {
    String line = file + " " + serial++;
    Files.write(local(), Collections.nCopies(large ? LARGE_BYTES / line.length() : 1, line));
    int status = probe("put local " + file, timeout);
    owed.wrote(file, Files.readAllBytes(local()), status);
    return status == 0;
  }

  private Path local() {
    return lab.settings().workingFolder().resolve("local");
  }

  /** A held message stops the timeout of its request. */
  private int probe(String line, String timeout) {
    return terminal
        .type(
            line + " --timeout " + timeout,
            0,
            answer.has("held_messages") ? Duration.ofSeconds(1) : AdviceTerminal.LONG_PATIENCE)
        .status();
  }

  private AdviceAnswer ask() {
    AdviceAnswer now = AdviceAnswer.of(terminal.look("why"));
    if (!now.lines().equals(answer.lines())) {
      now.lines().forEach(line -> terminal.note("    | " + line));
    }
    answer = now;
    owed.answered(now.loss(), hasDiscardedEntries());
    return now;
  }

  /** Whether a node has discarded log entries since the last call. */
  private boolean hasDiscardedEntries() {
    List<LabEvent> events =
        lab.timeline().stream()
            .flatMap(EventTimeline::available)
            .filter(at -> DISCARDING.contains(at.event().getKindCase()))
            .toList();
    boolean discarded = discards.addAll(events) || wasReset;
    wasReset = false;
    return discarded;
  }
}
