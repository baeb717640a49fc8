// SPDX-License-Identifier: Apache-2.0
package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class GroupExecutorTest {
  @Test
  void jraftRunsTheTasksOfAGroupInThisPool() throws Exception {
    GroupExecutor.SHARED.serve("group-executor-test");
    GroupExecutor.SHARED.serve("group-executor-test"); // a node that starts again
    CompletableFuture<Thread> thread = new CompletableFuture<>();
    var unused =
        ThreadPoolsFactory.runInThread(
            "group-executor-test", () -> thread.complete(Thread.currentThread()));
    assertThat(thread.get().getName()).startsWith("raft-task");
  }
}
