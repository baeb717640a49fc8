// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LabSession;
import sandstore.lab.LocalLab;
import sandstore.lab.StartedJobs;
import sandstore.lab.attach.AttachServer;
import sandstore.lab.attach.AttachedLab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.shell.reply.PlainPrinter;

/** A command ends in one way: in the foreground, with {@code &}, and stopped by the clock. */
@Tag("slow")
final class CommandEndingsTest {
  @TempDir private Path folder;

  /** The result of a command, and the kinds of its replies. */
  private record SeenEnding(CommandResult result, List<String> kinds) {}

  @Test
  void eachCommandOfTheCatalogIsRefusedAlikeAsAJob() {
    try (Lab lab = new LocalLab(TestNodes.withoutElections(folder))) {
      for (String command : lab.commands()) {
        for (String mistake : List.of(" --no-such-option", " node 1 --no-such-option --json")) {
          String line = command + mistake;
          assertThat(end(lab, line + " &")).as(line).isEqualTo(end(lab, line));
        }
      }
    }
  }

  @Test
  void eachCommandThatNeedsTheClockEndsAlikeInAllThreeWays() throws IOException {
    List<String> lines =
        Files.readAllLines(Path.of("src/test/resources/stopped-clock.txt")).stream()
            .filter(row -> row.startsWith("job: "))
            .flatMap(row -> Splitter.on("; ").splitToStream(row.substring("job: ".length())))
            .toList();
    try (Lab lab = new LocalLab(TestNodes.withoutElections(folder))) {
      lab.runOrThrow("up basic; sample 1KiB small");
      for (String setUp : List.of("mkdir /w", "mkdir -p /w/d; put --text a /w/d/f")) {
        for (String line : lines) {
          List<SeenEnding> endings = new ArrayList<>();
          for (String way : List.of("%s", "%s &", "clock stop; %s")) {
            lab.runOrThrow(setUp);
            endings.add(end(lab, way.formatted(line.replace(" /", " /w/") + " --json")));
            lab.runOrThrow("clock run; rm -r /w");
            Files.deleteIfExists(folder.resolve("copy"));
          }
          assertThat(endings).as("%s; %s", setUp, line).containsOnly(endings.get(0));
        }
      }
    }
  }

  private static SeenEnding end(Lab lab, String line) {
    List<Reply> replies = new CopyOnWriteArrayList<>();
    CommandResult result = lab.run(line, replies::add);
    if (replies.stream().anyMatch(StartedJobs::isAboutJob)) {
      String wait = "wait job " + Iterables.getLast(lab.jobs().list()).number();
      result = lab.run(lab.view().clock().isStopped() ? "clock run; " + wait : wait, reply -> {});
      assertThat(replies.toString()).as(line).contains(result.hint());
    }
    return new SeenEnding(
        result,
        replies.stream()
            .map(reply -> reply instanceof Reply.Result r ? r.kind() : "")
            .filter(kind -> !List.of("", "job", "clock").contains(kind))
            .toList());
  }

  @Test
  void jobsCountForTheStatusOfAScript() throws InterruptedException {
    Map<String, Integer> statuses =
        ImmutableMap.of(
            "clock stop; put --text a /a; clock run",
            0,
            "clock stop; cat /missing; clock run",
            2,
            "clock until commit; put --text a /a",
            3,
            "cat /missing &; wait job(N).done",
            0,
            "cat /missing &; wait job N",
            2);
    try (Lab lab = new LocalLab(TestNodes.withoutElections(folder))) {
      lab.runOrThrow("up basic");
      new AttachServer(lab).open();
      try (AttachedLab attached = AttachedLab.connect(lab.home(), folder)) {
        for (LabSession session : List.of(lab, attached)) {
          statuses.forEach((text, status) -> {
            var out = new PrintStream(new ByteArrayOutputStream(), true, UTF_8);
            String job = String.valueOf(lab.jobs().list().size() + 1);
            Script script =
                new Script(session::run, new PlainPrinter(out, out, false, false, () -> 0), false)
                    .run(text.replace("N", job))
                    .awaitJobs(() -> lab.view().clock().isStopped());
            assertThat(script.status()).as(text).isEqualTo(status);
            lab.runOrThrow("clock run; wait job(" + job + ").done");
          });
        }
      }
    }
  }
}
