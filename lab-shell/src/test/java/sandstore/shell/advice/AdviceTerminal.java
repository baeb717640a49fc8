// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.advice;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Verify;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import sandstore.lab.Lab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;

/** Types lines into a lab as an impatient user does, and keeps a transcript. */
final class AdviceTerminal {
  static final Duration LONG_PATIENCE = Duration.ofMinutes(2);

  private final Lab lab;
  private final List<String> transcript = new ArrayList<>();

  AdviceTerminal(Lab lab) {
    this.lab = lab;
  }

  /** Presses Ctrl-C at the reply with this number (0: at none), or when the patience is over. */
  CommandResult type(String line, int interruptAt, Duration patience) {
    AtomicInteger replies = new AtomicInteger();
    CompletableFuture<CommandResult> ended = new CompletableFuture<>();
    Thread typing =
        new Thread(() -> {
          Thread self = Thread.currentThread();
          ended.complete(
              lab.run(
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
    CommandResult result = ended.orTimeout(LONG_PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    note(
        "> "
            + line
            + (result.status() == 0
                ? ""
                : "  # " + result.status() + ": " + Style.strip(result.message())));
    Verify.verify(result.status() <= 3, "an internal error");
    return result;
  }

  boolean succeeds(String line) {
    return type(line, 0, LONG_PATIENCE).status() == 0;
  }

  void require(String line) {
    assertThat(succeeds(line)).as(line).isTrue();
  }

  /** The result of a command that only looks. It is not in the transcript. */
  Reply.Result look(String line) {
    List<Reply.Result> results = new ArrayList<>();
    CommandResult ending =
        lab.run(
            line,
            reply -> {
              if (reply instanceof Reply.Result result) {
                results.add(result);
              }
            });
    assertThat(ending.status()).as("%s: %s", line, ending.message()).isZero();
    return results.get(results.size() - 1);
  }

  void note(String line) {
    transcript.add(line);
  }

  String transcript() {
    return String.join("\n", transcript);
  }
}
