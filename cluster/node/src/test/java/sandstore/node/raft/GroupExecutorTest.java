package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GroupExecutorTest {
  private static final String GROUP = "group-executor-test";

  private final List<String> steps = new ArrayList<>();

  @BeforeEach
  void serve() {
    GroupExecutor.SHARED.serve(GROUP);
  }

  private static void start(Runnable task) {
    var unused = ThreadPoolsFactory.runInThread(GROUP, task);
  }

  @Test
  void tasksRunAfterTheActionOnItsThread() {
    boolean result =
        GroupExecutor.SHARED.runWithItsTasks(
            () -> {
              start(() -> steps.add(Thread.currentThread().getName()));
              return steps.add("action");
            });

    assertThat(result).isTrue();
    assertThat(steps).containsExactly("action", Thread.currentThread().getName());
  }

  @Test
  void tasksOfAFailedActionRunToo() {
    assertThatThrownBy(
            () ->
                GroupExecutor.SHARED.runWithItsTasks(
                    () -> {
                      start(() -> steps.add("task"));
                      throw new IllegalStateException("a defect");
                    }))
        .hasMessage("a defect");

    assertThat(steps).containsExactly("task");
  }

  @Test
  void aTaskOfATaskGetsAnotherThread() throws Exception {
    CompletableFuture<Thread> thread = new CompletableFuture<>();

    GroupExecutor.SHARED.runWithItsTasks(
        () -> {
          start(() -> start(() -> thread.complete(Thread.currentThread())));
          return true;
        });

    assertThat(thread.get()).isNotSameAs(Thread.currentThread());
  }
}
