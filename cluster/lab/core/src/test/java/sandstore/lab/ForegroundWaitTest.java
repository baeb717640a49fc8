// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EventFold;
import sandstore.proto.ClockChanged;
import sandstore.proto.Event;

final class ForegroundWaitTest {
  private static final CommandResult CANCELLED = new CommandResult(3, "may have happened", "");

  private final Jobs jobs = new Jobs();
  private final List<Reply> replies = new CopyOnWriteArrayList<>();
  private final CountDownLatch release = new CountDownLatch(1);
  private volatile ClusterView view = ClusterView.EMPTY;

  private CommandResult run(Function<Consumer<Reply>, CommandResult> work) {
    var source = new CommandSource(Path.of("."), CommandSource.Access.FULL, replies::add);
    return new ForegroundWait(jobs, () -> view).run(new Job("put", work, replies::add), source);
  }

  private CommandResult block() {
    try {
      release.await();
      return CommandResult.OK;
    } catch (InterruptedException e) {
      return CANCELLED;
    }
  }

  @Test
  void aCommandThatEndsIsNoJobAndShowsItsProgress() {
    var progress = new Reply.Progress("put", 1, 2, "bytes", "");
    assertThat(
            run(sink -> {
              sink.accept(progress);
              return CANCELLED;
            }))
        .isEqualTo(CANCELLED);
    assertThat(replies).containsExactly(progress);
    assertThat(jobs.list()).isEmpty();
  }

  @Test
  void anInterruptReachesTheCommand() {
    Thread caller = Thread.currentThread();
    assertThat(
            run(sink -> {
              caller.interrupt();
              return block();
            }))
        .isEqualTo(CANCELLED);
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void anUnhandledInterruptReturnsToTheCaller() {
    Thread.currentThread().interrupt();
    assertThat(run(sink -> CommandResult.OK)).isEqualTo(CommandResult.OK);
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void aStopDuringACommandMakesItAJobEvenWithoutAMessage() {
    Event stop =
        Event.newBuilder()
            .setNode("lab")
            .setClockChanged(ClockChanged.newBuilder().setRate(0))
            .build();
    assertThat(
            run(sink -> {
              view = EventFold.fold(ClusterView.EMPTY, stop);
              return block();
            }))
        .isEqualTo(CommandResult.OK);
    assertThat(jobs.runs("put")).isTrue();
    release.countDown();
    await().until(() -> !jobs.running());
    assertThat(((Reply.Note) replies.get(1)).text()).isEqualTo("job 1 done: put");
  }
}
