package sandstore.node.raft;

import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import sandstore.wire.transport.DaemonThreads;

/**
 * The thread pool for JRaft's short tasks. After an append, JRaft starts one task for each follower
 * that waits for entries. {@link #runWithItsTasks} runs them without a thread switch.
 */
final class GroupExecutor extends ThreadPoolExecutor {
  private static final int IDLE_THREAD_SECONDS = 5;

  /** JRaft knows one pool for each group in a process, and never removes it. */
  static final GroupExecutor SHARED = new GroupExecutor();

  private final Set<String> groups = ConcurrentHashMap.newKeySet();

  /** Collects the tasks while the thread is in {@link #runWithItsTasks}. */
  private static final ThreadLocal<List<Runnable>> DEFERRED = new ThreadLocal<>();

  private GroupExecutor() {
    super(
        0,
        Integer.MAX_VALUE,
        IDLE_THREAD_SECONDS,
        TimeUnit.SECONDS,
        new SynchronousQueue<>(),
        new DaemonThreads("raft-task"));
  }

  /** Makes JRaft use this pool for the group. */
  void serve(String group) {
    if (groups.add(group)) {
      ThreadPoolsFactory.registerThreadPool(group, this);
    }
  }

  /**
   * Runs the action, and then the tasks that it gave to this pool, all on the calling thread. The
   * action must have released its locks when it returns, and its tasks must not block.
   *
   * @return the result of the action
   */
  boolean runWithItsTasks(BooleanSupplier action) {
    List<Runnable> tasks = new ArrayList<>();
    DEFERRED.set(tasks);
    try {
      return action.getAsBoolean();
    } finally {
      DEFERRED.remove();
      tasks.forEach(Runnable::run);
    }
  }

  @Override
  public void execute(Runnable task) {
    List<Runnable> deferred = DEFERRED.get();
    if (deferred == null) {
      super.execute(task);
    } else {
      deferred.add(task);
    }
  }
}
