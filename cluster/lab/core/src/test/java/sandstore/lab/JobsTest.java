package sandstore.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;

class JobsTest {
  private final Jobs jobs = new Jobs();
  private final List<Reply> said = new CopyOnWriteArrayList<>();

  @Test
  void progressIsStoredAndOtherRepliesAreForwarded() throws InterruptedException {
    CountDownLatch go = new CountDownLatch(1);
    Job job =
        jobs.start(
            "put big",
            sink -> {
              sink.accept(new Reply.Progress("put /big", 5, 9, "bytes", ""));
              sink.accept(new Reply.Note("half"));
              awaitQuietly(go);
              return new CommandResult(3, "no answer", "look");
            },
            said::add,
            false);
    await().until(() -> job.bytes() == 5);
    assertThat(job.running()).isTrue();
    assertThat(job.await(Duration.ofMillis(10))).isEmpty();
    go.countDown();

    assertThat(job.await(Duration.ofSeconds(10)))
        .contains(new CommandResult(3, "no answer", "look"));
    assertThat(said)
        .map(reply -> ((Reply.Note) reply).text())
        .containsExactly("job 1: put big", "half", "job 1 unknown: put big: no answer", "  look");
    assertThat(jobs.job(1)).contains(job);
  }

  @Test
  void cancelIsCtrlC() throws InterruptedException {
    Job job =
        jobs.start(
            "repeat 1000 ls",
            sink -> awaitQuietly(new CountDownLatch(1)) ? CommandResult.OK : stopped(),
            said::add,
            false);
    job.cancel();
    assertThat(job.await(Duration.ofSeconds(10))).contains(new CommandResult(1, "cancelled", ""));
  }

  @Test
  void aCancelledJobKeepsItsOwnAccount() throws InterruptedException {
    var halfDone = new CommandResult(3, "the recovery may be half done", "", true);
    Job job =
        jobs.start(
            "recover",
            sink -> awaitQuietly(new CountDownLatch(1)) ? CommandResult.OK : halfDone,
            said::add,
            false);
    job.cancel();
    assertThat(job.await(Duration.ofSeconds(10)).map(CommandResult::message))
        .contains(halfDone.message());
  }

  @Test
  void jobsThatRunAreNeverForgotten() throws InterruptedException {
    CountDownLatch go = new CountDownLatch(1);
    Job first =
        jobs.start(
            "first", sink -> awaitQuietly(go) ? CommandResult.OK : stopped(), said::add, false);
    for (int i : IntStream.range(0, 200).toArray()) {
      assertThat(
              jobs.start("job " + i, sink -> CommandResult.OK, said::add, false)
                  .await(Duration.ofSeconds(10)))
          .isPresent();
    }
    assertThat(jobs.list()).hasSizeLessThanOrEqualTo(101).contains(first);
    go.countDown();
  }

  private static CommandResult stopped() {
    return new CommandResult(1, "stopped by Ctrl-C", "", true);
  }

  private static boolean awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
      return true;
    } catch (InterruptedException e) {
      return false;
    }
  }
}
